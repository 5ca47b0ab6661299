package org.hito.form.typed;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses a number as people write it: 1.234.567,5 as well as 1,234,567.5 and 1'234.567. Ambiguous input is rejected. */
public final class TypedNumberParser {
    private static final Pattern WRITTEN = Pattern.compile("-?[0-9]{1,30}(?:[.,'][0-9]{1,30}){0,12}");
    private static final Pattern GROUPED =
            Pattern.compile("-?[0-9]+|-?[1-9][0-9]{0,2}(?:(?:['.][0-9]{3})+|(?:[',][0-9]{3})+)");
    private static final Pattern SEPARATOR = Pattern.compile("[.,']");
    private static final Pattern INVISIBLE = Pattern.compile("[\\s\\p{Z}\\p{C}]");
    private static final Pattern APOSTROPHE = Pattern.compile("[\u2019\u2018\u00b4`]");
    private static final int OF_A_GROUP = 3;

    private TypedNumberParser() {}

    /**
     * @param decimals the decimals that the field allows; three digits after a single separator mean thousands, unless it
     *     allows that many
     */
    public static Optional<BigDecimal> read(String typed, int decimals) {
        String text = bare(typed);
        return WRITTEN.matcher(text).matches() ? parse(text, decimalSign(text, decimals)) : Optional.empty();
    }

    /** Reads a number whose decimal sign is known. The result is empty if the text contradicts that sign. */
    public static Optional<BigDecimal> read(String typed, DecimalSign decimal) {
        String text = bare(typed);
        int sign = text.indexOf(decimal == DecimalSign.COMMA ? ',' : '.');
        boolean isLastSeparator = sign < 0 || text.chars().skip(sign + 1L).allMatch(Character::isDigit);
        return isLastSeparator && WRITTEN.matcher(text).matches() ? parse(text, sign) : Optional.empty();
    }

    private static Optional<BigDecimal> parse(String text, int sign) {
        String whole = sign < 0 ? text : text.substring(0, sign);
        return GROUPED.matcher(whole).matches()
                ? Optional.of(new BigDecimal(
                        SEPARATOR.matcher(whole).replaceAll("") + (sign < 0 ? "" : "." + text.substring(sign + 1))))
                : Optional.empty();
    }

    /** Returns the number without trailing decimal zeros and without an exponent. */
    public static BigDecimal plain(BigDecimal number) {
        BigDecimal bare = number.stripTrailingZeros();
        return bare.scale() < 0 ? bare.setScale(0) : bare;
    }

    /** Removes spaces and invisible characters, and normalises minus signs and apostrophes. */
    static String bare(String typed) {
        return APOSTROPHE
                .matcher(INVISIBLE.matcher(typed).replaceAll(""))
                .replaceAll("'")
                .replace('\u2212', '-');
    }

    private static int decimalSign(String text, int decimals) {
        int last = Math.max(text.lastIndexOf('.'), text.lastIndexOf(','));
        if (last < 0 || text.lastIndexOf('\'') > last || text.indexOf(text.charAt(last)) < last) {
            return -1;
        }
        long groups =
                text.chars().limit(last).filter(it -> it == '.' || it == ',').count();
        boolean thousands = text.length() - last - 1 == OF_A_GROUP && decimals < OF_A_GROUP && groups < 2;
        return thousands ? -1 : last;
    }
}
