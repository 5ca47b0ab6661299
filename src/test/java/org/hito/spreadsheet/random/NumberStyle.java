package org.hito.spreadsheet.random;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/**
 * Generates the numbers of a {@link RandomTable} and writes them in a randomly chosen format. The JDK does the
 * formatting.
 */
final class NumberStyle {

    private final Dice dice;
    private final DecimalFormat format;
    private final int decimals;
    private final int largest;
    private final boolean asText;
    private final boolean withUnit;

    NumberStyle(Dice dice) {
        this.dice = dice;
        Locale locale = Locale.forLanguageTag(dice.pick("es-CO", "es-CO", "en-US", "es-MX", "fr-FR", "de-CH"));
        format = new DecimalFormat(
                dice.pick("0", "#,##0", "#,##0;(#,##0)", "+0;-0"), DecimalFormatSymbols.getInstance(locale));
        decimals = dice.pick(0, 0, 1, 2, 3, 3, 6);
        format.setMaximumFractionDigits(decimals);
        format.setMinimumFractionDigits(dice.pick(0, decimals));
        // Small values look like months, and larger ones like years or serial dates.
        largest = dice.pick(12, 900, 2_100, 60_000, 900_000_000);
        asText = dice.oneIn(5);
        withUnit = dice.oneIn(4);
    }

    boolean decimalComma() {
        return format.getDecimalFormatSymbols().getDecimalSeparator() == ',';
    }

    BigDecimal next() {
        BigDecimal value = BigDecimal.valueOf(dice.between(0, 999_999), 6)
                .add(BigDecimal.valueOf(dice.between(dice.pick(0, largest / 10 * 9), largest)))
                .setScale(decimals, RoundingMode.DOWN);
        return dice.oneIn(10) ? value.negate() : value;
    }

    WrittenCell write(BigDecimal value, String unit) {
        boolean percent = withUnit && unit.equals("%");
        String shown = (withUnit && unit.equals("USD") ? "US$ " : "") + format.format(value) + (percent ? "%" : "");
        if (dice.oneIn(40)) {
            return WrittenCell.text(shown + dice.pick("*", " (p)", " p"));
        }
        return asText ? WrittenCell.text(shown) : WrittenCell.of(shown, value.movePointLeft(percent ? 2 : 0));
    }
}
