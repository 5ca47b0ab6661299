package org.hito.platform.text;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Converts search input into regular expressions for PostgreSQL that ignore case and accents. They find what {@link SearchPatterns}
 * find, but in text as it was typed. That suits a scan of many rows, which would spend most of its time on removing accents.
 */
public final class SearchExpressions {

    private static final String ACCENTS = "[\\u0300-\\u036F]*";

    /** The end of the Latin, Greek and Cyrillic blocks. */
    private static final int ALPHABETS_END = 0x2000;

    /** For example, {@code n} to {@code NnÑñ…}. */
    private static final Map<String, String> SPELLINGS = IntStream.range(0, ALPHABETS_END)
            .filter(Character::isLetter)
            .mapToObj(Character::toString)
            .collect(Collectors.groupingBy(SearchPatterns::plainFullText, Collectors.joining()));

    private SearchExpressions() {}

    /** One expression for each word, for {@code text ~ ALL (:words)}. */
    public static String[] of(String typed) {
        return Arrays.stream(Normalizer.normalize(SearchPatterns.plain(typed), Normalizer.Form.NFC)
                        .split("\\s+"))
                .filter(word -> !word.isEmpty())
                .distinct()
                .map(word -> word.codePoints()
                        .mapToObj(SearchExpressions::anySpelling)
                        .collect(Collectors.joining(ACCENTS)))
                .toArray(String[]::new);
    }

    /** Any other character is escaped, so that it has no special meaning. */
    private static String anySpelling(int character) {
        String spellings = SPELLINGS.get(Character.toString(character));
        return spellings == null ? "\\U%08X".formatted(character) : "[" + spellings + "]";
    }
}
