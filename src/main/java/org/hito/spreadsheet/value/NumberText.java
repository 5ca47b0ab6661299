package org.hito.spreadsheet.value;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.FootnoteMarks;
import org.hito.form.typed.QuantityParser;
import org.hito.form.typed.TypedNumberParser;
import org.jspecify.annotations.Nullable;

/** The text of a cell, split into the digits of a number and the sign, exponent and unit around them. */
record NumberText(
        boolean negative,
        String prefix,
        String digits,
        @Nullable Integer exponent,
        String suffix) {

    private static final int MAX_LENGTH = 120;
    private static final Pattern PARENTHESES = Pattern.compile("([^\\d()]*)\\(([^()]*\\d[^()]*)\\)([^\\d()]*)");
    /** A plus counts only after cents, because "50+" means fifty or more. */
    private static final Pattern TRAILING_SIGN =
            Pattern.compile("^([^\\p{Pd}−+(]*\\d) ?([\\p{Pd}−]|(?<=[.,]\\d\\d ?)\\+)$");

    private static final Pattern PARTS = Pattern.compile("(?<before>[\\p{L}\\p{Sc}% ]*+)(?<sign>[+−\\p{Pd}])?"
            + "(?<after>[\\p{L}\\p{Sc}% ]*+)"
            + "(?<digits>(?:\\d{1,3}(?: \\d{3})++|(?<![\\p{L}$])[.,]\\d++|\\d++)(?:[.,'’‘´`]\\d++)*+)"
            + "(?:[eE](?<exponent>[+-]?\\d{1,2}+))?(?:[.,](?:oo|-)|=)?(?<suffix> ?[\\p{L}\\p{Sc}%].*|) *");
    /** Cell formats add these symbols without changing the number. */
    private static final Set<String> DECORATIONS = Set.of("", "$", "%");

    static Optional<NumberText> of(String cell) {
        if (cell.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String text = TRAILING_SIGN.matcher(FootnoteMarks.strip(cell)).replaceFirst("$2$1");
        Matcher enclosed = PARENTHESES.matcher(text);
        Matcher parts = PARTS.matcher(enclosed.matches() ? enclosed.replaceFirst("$1-$2$3") : text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String sign = parts.group("sign");
        String digits = parts.group("digits");
        String exponent = parts.group("exponent");
        return Optional.of(new NumberText(
                sign != null && !sign.equals("+"),
                parts.group("before") + parts.group("after"),
                Character.isDigit(digits.charAt(0)) ? digits : "0" + digits,
                exponent == null ? null : Integer.valueOf(exponent),
                parts.group("suffix")));
    }

    /** The number without its unit; empty if the digits contradict the decimal sign. */
    Optional<BigDecimal> value(DecimalSign decimal) {
        // Scientific notation has no thousands separator.
        if (exponent != null && digits.contains(decimal == DecimalSign.COMMA ? "." : ",")) {
            return Optional.empty();
        }
        return TypedNumberParser.read(digits, decimal)
                .map(it -> (negative ? it.negate() : it).scaleByPowerOfTen(exponent == null ? 0 : exponent));
    }

    /** The value under each decimal sign that fits. */
    Stream<BigDecimal> readings() {
        return Stream.of(DecimalSign.values()).flatMap(it -> value(it).stream());
    }

    boolean isValid() {
        return readings().findAny().isPresent();
    }

    boolean isAmbiguous() {
        return readings().distinct().count() > 1;
    }

    /** The decimal sign that makes the separator of an ambiguous number mark thousands. */
    DecimalSign unusedSign() {
        return digits.contains(",") ? DecimalSign.POINT : DecimalSign.COMMA;
    }

    /** The power of ten that converts the number to the unit; empty if the cell names another unit. */
    Optional<Integer> powerOfTen(String unit) {
        return DECORATIONS.contains((prefix + suffix).strip())
                ? Optional.of(0)
                : QuantityParser.powerOfTen(prefix.replaceFirst("^\\$", ""), suffix, unit);
    }
}
