package org.hito.spreadsheet.table;

import java.util.List;
import java.util.regex.Pattern;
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
}
