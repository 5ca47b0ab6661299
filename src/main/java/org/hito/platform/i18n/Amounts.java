package org.hito.platform.i18n;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.NumberFormat;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats amounts of money for display, such as "1.250.000,50 COP". Whole amounts have no decimals. */
@Component
public class Amounts {

    private static final int DECIMALS = 2;
    private static final BigDecimal MILLION = BigDecimal.valueOf(1_000_000);
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    public String of(BigDecimal amount, String currency) {
        return of(amount) + " " + currency;
    }

    public String of(BigDecimal amount) {
        BigDecimal rounded = amount.setScale(DECIMALS, RoundingMode.HALF_EVEN);
        return format(rounded, rounded.stripTrailingZeros().scale() > 0 ? DECIMALS : 0);
    }

    /** A measured value, which unlike money has no trailing zeros: "11,5". */
    public String number(BigDecimal value) {
        return format(value, 0);
    }

    /** For a stored text that others read in another language. Spaces group the digits, because 11,800 and 11.800 swap meanings. */
    public String unambiguous(BigDecimal amount) {
        return of(amount).replaceAll("[.,](?=\\d{3})", "\u00a0");
    }

    /** In millions with at most one decimal, for where there is little room; less than a million is written out. */
    public String brief(BigDecimal amount) {
        return amount.abs().compareTo(MILLION) < 0
                ? number(amount)
                : format(amount.divide(MILLION, 1, RoundingMode.HALF_UP), 0) + " M";
    }

    /** See {@link LargeAmountFormatter#of}. */
    public String inWords(BigDecimal amount, String scales) {
        return LargeAmountFormatter.of(amount, scales, LocaleContextHolder.getLocale());
    }

    private static String format(BigDecimal number, int decimals) {
        NumberFormat format = NumberFormat.getNumberInstance(LocaleContextHolder.getLocale());
        format.setMinimumFractionDigits(decimals);
        format.setMaximumFractionDigits(DECIMALS);
        return format.format(number);
    }

    /** The part as a percentage of the whole, limited to 0 to 100, for charts. Returns 0 if the whole is not positive. */
    public BigDecimal share(BigDecimal part, BigDecimal whole) {
        return whole.signum() <= 0
                ? BigDecimal.ZERO
                : part.multiply(HUNDRED)
                        .divide(whole, 1, RoundingMode.HALF_UP)
                        .max(BigDecimal.ZERO)
                        .min(HUNDRED);
    }
}
