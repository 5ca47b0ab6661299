package org.hito.spreadsheet.value;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The format in which a whole spreadsheet column is read (its decimal separator, date order or kind of period), and whether
 * that was detected, chosen by the user or assumed.
 */
public final class ColumnFormat<C> {

    public enum Basis {
        /** No cell depends on the convention. */
        IRRELEVANT,
        /** The cells or the heading show which one applies. */
        SETTLED,
        ANSWERED,
        /** The cells of the column leave it open. */
        ASSUMED
    }

    private final C value;
    private final Basis basis;
    private final String example;
    private final Function<Locale, Map<C, String>> readings;

    private ColumnFormat(C value, Basis basis, String example, Function<Locale, Map<C, String>> readings) {
        this.value = value;
        this.basis = basis;
        this.example = example;
        this.readings = readings;
    }

    static <C> ColumnFormat<C> of(C value, Basis basis) {
        return new ColumnFormat<>(value, basis, "", locale -> Map.of());
    }

    /**
     * Chooses the answer, or else the option that reads the most cells. Cells with several readings make that an assumption, unless
     * it is the only option that reads the whole column.
     *
     * @param options in order of preference
     */
    static <C, V> ColumnFormat<C> decide(
            List<String> texts,
            List<C> options,
            @Nullable C answer,
            BiFunction<String, C, Optional<V>> parser,
            BiFunction<V, Locale, String> printer) {
        Map<C, Integer> failures = new HashMap<>();
        String ambiguous = "";
        for (String text : texts) {
            Map<C, V> values = parse(text, options, parser);
            if (!values.isEmpty()) {
                options.stream()
                        .filter(it -> !values.containsKey(it))
                        .forEach(it -> failures.merge(it, 1, Integer::sum));
            }
            if (ambiguous.isEmpty() && Set.copyOf(values.values()).size() > 1) {
                ambiguous = text;
            }
        }
        C chosen = answer != null
                ? answer
                : Collections.min(options, Comparator.comparing(it -> failures.getOrDefault(it, 0)));
        if (ambiguous.isEmpty() && failures.isEmpty()) {
            return of(chosen, Basis.IRRELEVANT);
        }
        List<C> fitting =
                options.stream().filter(it -> !failures.containsKey(it)).toList();
        Basis unanswered = ambiguous.isEmpty() || fitting.size() == 1 ? Basis.SETTLED : Basis.ASSUMED;
        Map<C, V> values = parse(ambiguous, fitting.size() > 1 ? fitting : options, parser);
        return new ColumnFormat<>(chosen, answer != null ? Basis.ANSWERED : unanswered, ambiguous, locale -> {
            Map<C, String> printed = new LinkedHashMap<>();
            values.forEach((option, it) -> printed.put(option, printer.apply(it, locale)));
            return printed;
        });
    }

    private static <C, V> Map<C, V> parse(String text, List<C> options, BiFunction<String, C, Optional<V>> parser) {
        Map<C, V> values = new LinkedHashMap<>();
        options.forEach(option -> parser.apply(text, option).ifPresent(it -> values.put(option, it)));
        return values;
    }

    public C value() {
        return value;
    }

    public Basis basis() {
        return basis;
    }

    public boolean assumed() {
        return basis == Basis.ASSUMED;
    }

    /** The first cell that has several readings; empty if there is none. */
    public String example() {
        return example;
    }

    /** What the example means under each option. */
    public Map<C, String> readings(Locale locale) {
        return readings.apply(locale);
    }
}
