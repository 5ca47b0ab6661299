package org.hito.spreadsheet.table;

import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A currency that a number format, a heading or a unit names. A bare dollar sign names none, because it is also used for
 * pesos.
 */
public enum NamedCurrency {
    COP("\\b(cop|pesos?)\\b|col\\$"),
    USD("\\b(usd|d[oó]lar(es)?|dollars?)\\b|us ?\\$|u\\$s"),
    EUR("\\b(eur|euros?)\\b|€");

    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toSet());

    private final Pattern pattern;

    NamedCurrency(String pattern) {
        this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** Null unless the text names exactly one. */
    public static @Nullable NamedCurrency in(String text) {
        List<NamedCurrency> found = Stream.of(values())
                .filter(it -> it.pattern.matcher(text).find())
                .toList();
        return found.size() == 1 ? found.get(0) : null;
    }

    /** Whether both units are money, in different currencies. Any ISO code counts, such as MXN. */
    public static boolean differ(String unit, String other) {
        return code(unit)
                .flatMap(it -> code(other).map(second -> !it.equals(second)))
                .orElse(false);
    }

    /** The ISO code of any currency that the text names. */
    public static Optional<String> code(String unit) {
        return Optional.ofNullable(in(unit))
                .map(Enum::name)
                .or(() ->
                        Stream.of(unit.split("\\P{L}+")).filter(CODES::contains).findFirst());
    }
}
