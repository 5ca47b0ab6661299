package org.hito.form.typed;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an amount of money as people write it: {@code $ 1.500.000}, {@code COP 1.500.000}, {@code 500 mil}, {@code 1,5
 * millones}, and the short form of Hito's pages, {@code 1,5 M}. Rejects an amount marked with a currency other than the
 * field's, because it would be stored in the wrong currency.
 */
public final class AmountParser {
    private static final int CENTS = 2;
    private static final int MAX_LENGTH = 200;
    private static final Map<String, String> MARKS = Map.of(
            "COP", "COP|COL\\$|\\$|(?:DE)?PESOS?(?:COLOMBIANOS?)?|M/?CTE\\.?",
            "USD", "USD|US\\$|U\\$S|\\$|(?:DE)?D[O\u00d3]LAR(?:ES)?|DOLLARS?",
            "EUR", "EUR|\u20ac|(?:DE)?EUROS?");
    private static final Pattern SCALED =
            Pattern.compile("(?iu)(.*[0-9])(?=[mt])(mil|thousand)?(mill(?:[o\u00f3]n|ones|ions?|\\.)?)?");
    private static final Pattern EITHER = Pattern.compile("-?[0-9]{1,3},[0-9]{3}");
    private static final int MILLION = 6;
    private static final int THOUSAND = 3;

    private AmountParser() {}

    /** @param currency the currency code; empty if it is unknown */
    public static Optional<BigDecimal> read(String typed, int decimals, String currency) {
        if (typed.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String marks = currency.isEmpty() ? "\\$" : MARKS.getOrDefault(currency, Pattern.quote(currency));
        String text = TypedNumberParser.bare(typed)
                .replaceFirst("(?iu)^(?:" + marks + ")+", "")
                .replaceFirst("(?iu)(?:" + marks + ")+$", "")
                .replaceFirst("(?i)(?:[.,](?:oo|-)|=)$", "")
                .replaceFirst("(?<=[0-9])M$", "millones");
        Matcher scaled = SCALED.matcher(text);
        if (!scaled.matches()) {
            return TypedNumberParser.read(text, decimals);
        }
        int zeros = (scaled.group(3) == null ? 0 : MILLION) + (scaled.group(2) == null ? 0 : THOUSAND);
        return Optional.of(scaled.group(1))
                .filter(it -> !EITHER.matcher(it).matches())
                .flatMap(it -> TypedNumberParser.read(it, CENTS))
                .map(it -> TypedNumberParser.plain(it.scaleByPowerOfTen(zeros)));
    }
}
