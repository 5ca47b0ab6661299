package org.hito.platform.colombia;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads phone numbers however they are written, also with an extension or several in one field. */
public final class PhoneNumbers {

    /** The length of a Colombian number without its country code. */
    public static final int NATIONAL_DIGITS = 10;

    private static final int LEAST_DIGITS = 7;
    private static final int MOST_DIGITS = 17;
    private static final int LONGEST_EXTENSION = 5;

    private static final Pattern WRITTEN = Pattern.compile("(?i)(?:[0-9 ()+.,;/-]|ext){7,80}+");

    private static final Pattern SECOND_LINE = Pattern.compile("([0-9 ()+-]{3,20}\\d{4}) ?/ ?(\\d{1,2}) *");

    /** Digits, with whatever stands before them. */
    private static final Pattern GROUP = Pattern.compile("(\\D*+)(\\d++)");

    /** A mobile, fixed or toll-free number of Colombia. */
    private static final Pattern COLOMBIAN = Pattern.compile("(\\+57|0057|57)?(3\\d|60)\\d{8}|01[89]\\d{9}");

    /** A fixed line without its area code. */
    private static final Pattern LOCAL = Pattern.compile("[2-8]\\d{6}");

    /**
     * One number of a field.
     *
     * @param written its part of the field's text
     * @param number digits, after a plus sign if it was written with one
     * @param extension empty if it has none
     */
    public record PhoneNumber(String written, String number, String extension) {

        public String link() {
            return "tel:" + (number.matches("57\\d{10}") ? "+" : "") + number
                    + (extension.isEmpty() ? "" : ";ext=" + extension);
        }

        String national() {
            String digits = number.replace("+", "");
            return digits.substring(Math.max(0, digits.length() - NATIONAL_DIGITS));
        }
    }

    private record Group(String before, String digits, int end) {

        boolean isAfter(String marks) {
            return before.chars().anyMatch(it -> marks.indexOf(it) >= 0);
        }

        boolean isExtension() {
            return isAfter("xX");
        }
    }

    private PhoneNumbers() {}

    /** Writes out a second line that is given by its last digits: "606 3351125/26". */
    public static String withBothLines(String text) {
        Matcher two = SECOND_LINE.matcher(text);
        if (!two.matches()) {
            return text;
        }
        String first = two.group(1);
        return first + " - " + first.substring(0, first.length() - two.group(2).length()) + two.group(2);
    }

    /** The numbers in a text. Empty unless all of it is numbers and extensions. */
    public static List<PhoneNumber> all(@Nullable String text) {
        if (text == null || !WRITTEN.matcher(text).matches()) {
            return List.of();
        }
        List<Group> groups = GROUP.matcher(text)
                .results()
                .map(it -> new Group(it.group(1), it.group(2), it.end()))
                .toList();
        List<PhoneNumber> numbers = new ArrayList<>();
        for (int first = 0, from = 0; first < groups.size(); ) {
            int end = endOfNumber(groups, first);
            String number = join(groups, first, end);
            if (number.length() < LEAST_DIGITS || number.length() > MOST_DIGITS) {
                return List.of();
            }
            boolean extended = isExtension(groups, end);
            first = extended ? end + 1 : end;
            int to = groups.get(first - 1).end();
            numbers.add(new PhoneNumber(
                    text.substring(from, to).replaceFirst("^[ .,;/-]+", ""),
                    number,
                    extended ? groups.get(end).digits() : ""));
            from = to;
        }
        return numbers;
    }

    /** The index after the last group of the number that starts at this one. */
    private static int endOfNumber(List<Group> groups, int first) {
        int last = first + 1;
        while (last < groups.size()
                && !groups.get(last).isAfter(",;+")
                && !groups.get(last).isExtension()) {
            last++;
        }
        int limit = last;
        return IntStream.range(first + 1, limit + 1)
                .filter(it -> COLOMBIAN.matcher(join(groups, first, it)).matches())
                .findFirst()
                .orElseGet(() -> IntStream.range(first + 1, limit)
                        .filter(it -> groups.get(it).isAfter("-/")
                                && LOCAL.matcher(join(groups, first, it)).matches())
                        .findFirst()
                        .orElse(limit));
    }

    /** A short group is an extension, unless the next number starts with it. */
    private static boolean isExtension(List<Group> groups, int index) {
        return index < groups.size()
                && (groups.get(index).isExtension()
                        || groups.get(index).digits().length() <= LONGEST_EXTENSION
                                && !groups.get(index).isAfter("+")
                                && (index + 1 == groups.size()
                                        || groups.get(index + 1).isAfter(",;/+")
                                        || groups.get(index + 1).isAfter("-")
                                                && COLOMBIAN
                                                        .matcher(
                                                                join(groups, index + 1, endOfNumber(groups, index + 1)))
                                                        .matches()));
    }

    private static String join(List<Group> groups, int from, int to) {
        return (groups.get(from).isAfter("+") ? "+" : "")
                + groups.subList(from, to).stream().map(Group::digits).collect(Collectors.joining());
    }

    /** The key by which the first number is searched: "+57 (604) 123-4567 ext. 2" gives "6041234567". */
    public static Optional<String> digits(@Nullable String text) {
        return all(text).stream().findFirst().map(PhoneNumber::national);
    }

    /** Like {@link #digits}, and different for colleagues with their own extensions. */
    public static Optional<String> line(@Nullable String text) {
        return all(text).stream().findFirst().map(it -> it.national() + it.extension());
    }

    /** The link to the first number, or null if the text has none. */
    public static @Nullable String link(@Nullable String text) {
        return all(text).stream().findFirst().map(PhoneNumber::link).orElse(null);
    }
}
