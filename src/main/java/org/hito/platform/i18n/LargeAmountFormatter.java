package org.hito.platform.i18n;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.util.Locale;
import java.util.Optional;

/** Writes a large amount as people say it, such as "4,5 millones". {@code amounts.js} does the same while the user types. */
public final class LargeAmountFormatter {

    private static final BigDecimal SMALLEST = BigDecimal.valueOf(10_000);
    private static final int DECIMALS = 2;

    /** Such as 4.5 and "millones". */
    public record Scaled(BigDecimal count, String word) {}

    private LargeAmountFormatter() {}

    /**
     * Returns an empty text for a small amount. Further decimals are cut off, so that 999,999 is not "1,000 thousand".
     *
     * @param scales the message {@code form.amount.scales}: ascending entries of {@code zeros:singular:plural}, separated by commas
     */
    public static String of(BigDecimal amount, String scales, Locale locale) {
        if (amount.compareTo(SMALLEST) < 0) {
            return "";
        }
        return scaled(amount, scales, DECIMALS)
                .map(it -> NumberFormat.getNumberInstance(locale).format(it.count()) + " " + it.word())
                .orElse("");
    }

    /** Returns the amount in the largest scale that it reaches, with at most this many decimals. */
    public static Optional<Scaled> scaled(BigDecimal amount, String scales, int decimals) {
        Optional<Scaled> largest = Optional.empty();
        for (String entry : scales.split(",", -1)) {
            String[] scale = entry.split(":", -1);
            BigDecimal count = amount.movePointLeft(Integer.parseInt(scale[0])).setScale(decimals, RoundingMode.DOWN);
            int size = count.compareTo(BigDecimal.ONE);
            if (size >= 0) {
                largest = Optional.of(new Scaled(count, scale[size == 0 ? 1 : 2]));
            }
        }
        return largest;
    }
}
