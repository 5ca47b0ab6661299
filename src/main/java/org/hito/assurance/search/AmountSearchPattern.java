package org.hito.assurance.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a number typed with any separators: "42.000.000", "42,000,000", "42 000 000". It matches exactly that number,
 * whether the audit log stores it as plain digits or within free text in another format.
 */
final class AmountSearchPattern {

    /** Spaces also separate words, so these numbers are extracted before the text is split. */
    static final Pattern SPACED = Pattern.compile(
            "(?<![\\p{L}\\p{N}.,])\\d{1,3}(?:[ \\u00a0\\u202f]\\d{3})+(?:[.,]\\d{1,2})?(?![\\p{L}\\p{N}]|[.,]\\d)");

    /** Millions may have their own separator: "42'000.000". */
    private static final Pattern GROUPED = Pattern.compile(
            "(\\d{1,3}(?:['’]\\d{3})?(?:([., \\u00a0\\u202f])\\d{3}(?:\\2\\d{3})*)?)(?:[.,](\\d{1,2}))?");

    private static final Pattern DECIMAL = Pattern.compile("(\\d+)([.,])(\\d+)");
    private static final String BETWEEN = "[.,'’ \\u00a0\\u202f]";
    private static final String NO_MORE = "(?![.,]?[0-9])";

    private AmountSearchPattern() {}

    /**
     * Returns a PostgreSQL regular expression that finds the number in the text of entries, or null if the input is not such
     * a number.
     *
     * @param point the decimal separator of the user's language: three digits after a single one may be decimals or
     *     thousands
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
        // as a JSON number in the audit log, possibly between other comma-separated values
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
