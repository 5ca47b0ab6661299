package org.hito.publication.document;

/** Shortens a text to one paragraph of at most this many characters, and shows where it goes on. */
record Excerpt(int length) {

    /** Ends after a sentence if that keeps half of the length, and otherwise after a word. */
    String of(String text) {
        String line = text.replaceAll("\\s+", " ");
        if (line.length() <= length) {
            return line;
        }
        int sentence = line.lastIndexOf(". ", length) + 1;
        int word = line.lastIndexOf(' ', length);
        int end = sentence > length / 2 ? sentence : word > 0 ? word : line.offsetByCodePoints(0, length / 2);
        return line.substring(0, end) + " […]";
    }
}
