package org.hito.assurance.desk;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number that was typed with separators, in whichever way: "42.000.000", "42,000,000", "42 000 000". It means exactly that number, which
 * the trail keeps as digits alone, or in a text as somebody else wrote it.
 */
final class TypedAmount {

    /** Spaces part words too, so these numbers are looked for before a text is taken apart. */
    static final Pattern SPACED = Pattern.compile(
            "(?<![\\p{L}\\p{N}.,])\\d{1,3}(?:[ \\u00a0\\u202f]\\d{3})+(?:[.,]\\d{1,2})?(?![\\p{L}\\p{N}]|[.,]\\d)");

    /** Millions may have a sign of their own: "42'000.000". */
    private static final Pattern GROUPED = Pattern.compile(
            "(\\d{1,3}(?:['’]\\d{3})?(?:([., \\u00a0\\u202f])\\d{3}(?:\\2\\d{3})*)?)(?:[.,](\\d{1,2}))?");

    private static final Pattern DECIMAL = Pattern.compile("(\\d+)([.,])(\\d+)");
    private static final String BETWEEN = "[.,'’ \\u00a0\\u202f]";
    private static final String NO_MORE = "(?![.,]?[0-9])";

    private TypedAmount() {}

    /**
     * What finds it in the words of entries, as PostgreSQL reads regular expressions; null if it is no such number.
     *
     * @param point of the reader's language: three digits behind a single one may be decimals, and thousands all the same
     */
    static @Nullable String pattern(String typed, char point) {
        Matcher grouped = GROUPED.matcher(typed);
        Matcher decimal = DECIMAL.matcher(typed);
        List<String> ways = new ArrayList<>();
        boolean thousands = grouped.matches() && grouped.group(1).matches(".*\\D.*");
        if (thousands) {
            add(ways, grouped.group(1).replaceAll(BETWEEN, ""), grouped.group(3) == null ? "" : grouped.group(3));
        }
        if (decimal.matches() && (!thousands || decimal.group(2).charAt(0) == point)) {
            add(ways, decimal.group(1), decimal.group(3));
        }
        return ways.isEmpty() ? null : String.join("|", ways);
    }

    private static void add(List<String> ways, String digits, String decimals) {
        String rest = decimals.replaceFirst("0+$", "");
        // as a number of the trail, with others before and after it behind commas
        ways.add("(?<![0-9.])" + digits + (rest.isEmpty() ? "(\\.0+)?(?!\\.?[0-9])" : "\\." + rest + "0*(?![0-9])"));
        String tail = rest.isEmpty() ? "([.,]0{1,2})?" + NO_MORE : "[.,]" + rest + "0*(?![0-9])";
        if (digits.length() <= 3) {
            if (!rest.isEmpty()) {
                ways.add("(?<![0-9.,{\\[])" + digits + tail);
            }
            return;
        }
        String groups = digits.replaceAll("(?<=\\d)(?=(\\d{3})+$)", "-");
        String first = groups.substring(0, groups.indexOf('-'));
        List<String> others = List.of(groups.substring(first.length() + 1).split("-"));
        for (String sign : List.of("[.]", ",", "[ \u00a0\u202f]")) {
            String before = sign.equals(",") ? "(?<![0-9,{\\[])" : "(?<![0-9]|[0-9]" + sign + ")";
            ways.add(before + first + "(" + sign + "|['’])" + String.join(sign, others) + tail);
        }
    }
}
