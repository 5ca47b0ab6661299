package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;

/** One search word, in lower case and without accents. Its regular expressions are valid in both Java and PostgreSQL. */
record SearchWord(String text) {

    /** Anything with a digit or a sign may be a tax id or a reference, and must match exactly. */
    private static final Pattern ORDINARY = Pattern.compile("[a-z]{3,24}");

    private static final Pattern RUN = Pattern.compile("[\\p{L}\\p{N}]{3,}");

    private static final int TRIGRAM = 3;
    private static final int PARTS = 3;

    /** Spanish and English endings. A regular plural needs no rule, because it contains its singular. */
    private static final List<Ending> ENDINGS = List.of(
            new Ending("s", ""),
            new Ending("es", ""),
            new Ending("ces", "z"),
            new Ending("ies", "y"),
            new Ending("z", "ces"),
            new Ending("y", "ies"));

    private record Ending(String typed, String other) {}

    /** The possible singulars of a plural, or the irregular plural of a singular. */
    List<String> otherForms() {
        if (!ORDINARY.matcher(text).matches()) {
            return List.of();
        }
        return ENDINGS.stream()
                .filter(it -> text.endsWith(it.typed()))
                .map(it -> text.substring(0, text.length() - it.typed().length()) + it.other())
                .filter(it -> it.length() >= TRIGRAM)
                .toList();
    }

    boolean hasOtherForms() {
        return !otherForms().isEmpty();
    }

    /** The beginning that all forms share. */
    String stem() {
        String stem = text;
        for (String form : otherForms()) {
            while (!form.startsWith(stem)) {
                stem = stem.substring(0, stem.length() - 1);
            }
        }
        return stem;
    }

    /** Another form counts only as a whole word, so that "redes" finds "red" but not "crédito". */
    String regex() {
        return hasOtherForms()
                ? text + "|" + wholeWord(String.join("|", otherForms()))
                : text.replaceAll("\\p{Punct}", "\\\\$0");
    }

    /** Matches only the word itself, its singular and its plural. */
    String wholeRegex() {
        return wholeWord(
                Stream.concat(Stream.of(text + "(e?s)?"), otherForms().stream()).collect(Collectors.joining("|")));
    }

    /** The runs of three or more letters or digits, which the index of passages holds. */
    static Stream<String> runs(String plainText) {
        return RUN.matcher(plainText).results().map(MatchResult::group);
    }

    boolean isIn(String plainText) {
        return plainText.contains(text)
                || (plainText.contains(stem())
                        && Pattern.compile(regex()).matcher(plainText).find());
    }

    boolean isCorrectable() {
        return text.length() > TRIGRAM && ORDINARY.matcher(text).matches();
    }

    /** Matches a word, or its plural, that differs by one wrong, missing or extra letter, or by two swapped letters. */
    String typoRegex() {
        List<String> spellings = new ArrayList<>(List.of(text + "[a-z]"));
        for (int at = 0; at < text.length(); at++) {
            String before = text.substring(0, at);
            spellings.add(before + "[a-z]?" + text.charAt(at) + "?" + text.substring(at + 1));
            if (at + 1 < text.length()) {
                spellings.add(before + text.charAt(at + 1) + text.charAt(at) + text.substring(at + 2));
            }
        }
        return wholeWord("(" + String.join("|", spellings) + ")(e?s)?");
    }

    /** {@code LIKE} patterns for a trigram index. Each leaves out a third of the word, so one of them survives a typo. */
    List<String> typoPatterns() {
        int length = text.length();
        int first = length > 2 * TRIGRAM ? Math.max(TRIGRAM, length / PARTS) : length / PARTS;
        int second = 2 * length / PARTS;
        return Stream.of(
                        text.substring(Math.min(first + 1, length - TRIGRAM)),
                        text.substring(0, first) + "%" + text.substring(second + 1),
                        text.substring(0, second))
                .map(it -> (SearchPatterns.isIndexed(it) ? "%" : "% ") + it + "%")
                .toList();
    }

    /** The beginning and the end of the word, each long enough for a trigram index. */
    List<String> halves() {
        int half = Math.max(TRIGRAM, (text.length() - 1) / 2);
        return List.of(text.substring(0, half), text.substring(text.length() - half));
    }

    private static String wholeWord(String regex) {
        return "(^|[^a-z])(" + regex + ")([^a-z]|$)";
    }
}
