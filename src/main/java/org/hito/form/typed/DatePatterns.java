package org.hito.form.typed;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;

/**
 * The month names and regular expressions that the parsers of dates and periods share. Patterns apply to {@linkplain
 * #normalise normalised} text.
 */
final class DatePatterns {

    private static final List<String> MONTHS = List.of(
            "ene(?:ro)?|jan(?:uary)?",
            "feb(?:r|rero|ruary)?",
            "mar(?:z|zo|ch)?",
            "abr(?:il)?|apr(?:il)?",
            "mayo?",
            "jun(?:io|e)?",
            "jul(?:io|y)?",
            "ago(?:s|st|sto)?|aug(?:ust)?",
            "sep(?:t|tiembre|tember)?|set(?:iembre)?",
            "oct(?:ubre|ober)?",
            "nov(?:iembre|ember)?",
            "dic(?:iembre)?|dec(?:ember)?");
    private static final List<Pattern> MONTH_PATTERNS =
            MONTHS.stream().map(Pattern::compile).toList();

    static final String MONTH_NAME = String.join("|", MONTHS);
    static final String FULL_YEAR = "(?<year>(?:19|20)\\d{2})";
    static final String YEAR = "(?<year>\\d{4}|\\d{2})";
    /** Separators are optional between a letter and a digit. */
    static final String GAP = "(?:\\.? (?:del?|of) |[ /.,:_'-]+|(?<=\\d)(?=[a-z])|(?<=[a-z])(?=\\d))";

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern DASH = Pattern.compile("\\p{Pd}");
    private static final int FIRST_SHORT_YEAR = 1970;

    private DatePatterns() {}

    /** Lower case, without accents, with plain spaces and hyphens. */
    static String normalise(String typed) {
        String spaced = SPACES.matcher(SearchPatterns.plainFullText(typed)).replaceAll(" ");
        return DASH.matcher(spaced).replaceAll("-").strip();
    }

    /** @param month its name or its number */
    static int month(String month) {
        return Character.isDigit(month.charAt(0)) ? Integer.parseInt(month) : position(month, MONTH_PATTERNS);
    }

    /** The position, from 1, of the pattern that matches the word. */
    static int position(String word, List<Pattern> patterns) {
        return IntStream.rangeClosed(1, patterns.size())
                .filter(it -> patterns.get(it - 1).matcher(word).matches())
                .findFirst()
                .orElseThrow();
    }

    /** Two digits mean a year from 1970 to 2069. */
    static int year(String digits) {
        int year = Integer.parseInt(digits);
        return digits.length() == 2 ? FIRST_SHORT_YEAR + Math.floorMod(year - FIRST_SHORT_YEAR, 100) : year;
    }

    static List<Pattern> patterns(String... expressions) {
        return Stream.of(expressions).map(Pattern::compile).toList();
    }

    static Optional<Matcher> match(List<Pattern> patterns, String text) {
        for (Pattern pattern : patterns) {
            Matcher matcher = pattern.matcher(text);
            if (matcher.matches()) {
                return Optional.of(matcher);
            }
        }
        return Optional.empty();
    }
}
