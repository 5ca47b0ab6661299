package org.hito.assurance.search;

import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;

/**
 * Splits an auditor's search text, typed or copied from a page, into terms. It strips punctuation and converts dates and
 * amounts to the format that the audit log stores.
 */
final class AuditSearchTextParser {

    /**
     * @param plain in lower case and without accents
     * @param kept the stored forms, if they differ from the displayed one
     * @param amount the regular expression that matches it exactly, if it is a number with separators
     */
    record Part(String plain, List<String> kept, @Nullable String amount) {

        private Part(String plain) {
            this(plain, List.of(), null);
        }
    }

    private static final Pattern DAY =
            Pattern.compile("\\b(\\d{1,2}) ([a-z]{3,12})\\.? (\\d{4})\\b(?:, (\\d{2}):(\\d{2}))?");
    private static final Pattern AROUND = Pattern.compile("^[^\\p{L}\\p{N}]+|[^\\p{L}\\p{N}]+$");
    private static final Pattern APART = Pattern.compile("[\\s\\u00a0\\u202f«»“”\"„…()\\[\\]·;–—]+");
    private static final Pattern LINKING = Pattern.compile("\\p{L}{1,2}");

    /** Currency words appear next to an amount on a page, but separately or not at all in an entry. */
    private static final Pattern CURRENCY =
            Pattern.compile("cop|usd|eur|pesos?|colombianos?|dolar(?:es)?|dollars?|euros?|m/?cte");

    /**
     * Limits on characters and terms. A pasted sentence is longer than typed input, and this many of its words are enough to
     * find it.
     */
    private static final int LONGEST = SearchPatterns.LONGEST_IN_AUDIT;

    private static final int MOST = 12;

    private AuditSearchTextParser() {}

    /**
     * Drops short linking words if there are other terms, and currencies next to amounts. Of very many terms, only the
     * longest are used.
     */
    static List<Part> parts(String typed, Locale locale, ZoneId zone) {
        List<Part> parts = new ArrayList<>();
        Matcher days = DAY.matcher(
                SearchPatterns.plainFullText(typed.length() > LONGEST ? typed.substring(0, LONGEST) : typed));
        StringBuilder rest = new StringBuilder();
        while (days.find()) {
            Optional<Part> day = day(days, locale, zone);
            day.ifPresent(parts::add);
            days.appendReplacement(rest, day.isPresent() ? " " : Matcher.quoteReplacement(days.group()));
        }
        days.appendTail(rest);
        char point = DecimalFormatSymbols.getInstance(locale).getDecimalSeparator();
        String others = AmountSearchPattern.SPACED.matcher(rest).replaceAll(found -> {
            parts.add(new Part(found.group(), List.of(), AmountSearchPattern.pattern(found.group(), point)));
            return " ";
        });
        Arrays.stream(APART.split(others))
                .map(it -> AROUND.matcher(it).replaceAll(""))
                .filter(it -> !it.isEmpty())
                .map(it -> new Part(it, List.of(), AmountSearchPattern.pattern(it, point)))
                .forEach(parts::add);
        boolean amounts = parts.stream().anyMatch(it -> it.amount != null);
        List<Part> significant = parts.stream()
                .filter(it -> !LINKING.matcher(it.plain).matches())
                .filter(it -> !amounts || !CURRENCY.matcher(it.plain).matches())
                .toList();
        return (significant.isEmpty() ? asTyped(rest, parts) : significant)
                .stream()
                        .distinct()
                        .sorted(Comparator.comparingInt(it -> -it.plain.length()))
                        .limit(MOST)
                        .toList();
    }

    /** Whether the text has no letters or digits. */
    static boolean isSigns(String typed) {
        return !typed.isBlank() && typed.codePoints().noneMatch(Character::isLetterOrDigit);
    }

    /** One or two letters occur in every entry, so such terms are searched with the punctuation typed around them. */
    private static List<Part> asTyped(CharSequence rest, List<Part> parts) {
        return parts.isEmpty()
                ? parts
                : Arrays.stream(APART.split(rest))
                        .filter(it -> !it.isEmpty() && !isSigns(it))
                        .map(Part::new)
                        .toList();
    }

    /** Whether the sentence contains all terms. */
    static boolean says(String sentence, List<Part> parts) {
        String plain = SearchPatterns.plainFullText(sentence);
        return parts.stream().allMatch(it -> plain.contains(it.plain));
    }

    /** Parses "3 abr 2025" or "3 abr 2025, 14:05". The audit log stores times in UTC. */
    private static Optional<Part> day(Matcher matcher, Locale locale, ZoneId zone) {
        int day = Integer.parseInt(matcher.group(1));
        return Arrays.stream(Month.values())
                .filter(it -> named(it, matcher.group(2), locale))
                .map(it -> YearMonth.of(Integer.parseInt(matcher.group(3)), it))
                .filter(it -> it.isValidDay(day))
                .findFirst()
                .map(it -> new Part(matcher.group(), List.of(kept(it.atDay(day), matcher, zone)), null));
    }

    private static String kept(LocalDate day, Matcher matcher, ZoneId zone) {
        if (matcher.group(4) == null
                || Integer.parseInt(matcher.group(4)) > 23
                || Integer.parseInt(matcher.group(5)) > 59) {
            return day.toString();
        }
        LocalTime time = LocalTime.of(Integer.parseInt(matcher.group(4)), Integer.parseInt(matcher.group(5)));
        return day.atTime(time)
                .atZone(zone)
                .withZoneSameInstant(ZoneOffset.UTC)
                .toLocalDateTime()
                .toString()
                .toLowerCase(Locale.ROOT);
    }

    private static boolean named(Month month, String word, Locale locale) {
        return SearchPatterns.plain(month.getDisplayName(TextStyle.FULL, locale))
                .startsWith(word);
    }
}
