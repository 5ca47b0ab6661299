package org.hito.publication.document;

import java.util.ArrayList;
import java.util.List;

/** Shortens a text to the room of this many characters, and shows where it goes on. */
record Excerpt(int length) {

    /** A line break leaves the rest of its line empty, which counts as this many characters. */
    private static final int LINE_BREAK = 90;

    private static final String MORE = " […]";

    String of(String text) {
        List<String> kept = new ArrayList<>();
        int room = length;
        for (String line : text.lines().filter(it -> !it.isBlank()).toList()) {
            if (line.length() > room) {
                if (kept.isEmpty() || room > LINE_BREAK) {
                    kept.add(start(line, room));
                }
                return String.join("\n", kept) + MORE;
            }
            kept.add(line);
            room -= line.length() + LINE_BREAK;
        }
        return text;
    }

    /** Ends after a sentence if that fills half of the room, and otherwise after a word. */
    private static String start(String line, int room) {
        int sentence = line.lastIndexOf(". ", room) + 1;
        int word = line.lastIndexOf(' ', room);
        return line.substring(
                0, sentence > room / 2 ? sentence : word > 0 ? word : line.offsetByCodePoints(0, room / 2));
    }
}
