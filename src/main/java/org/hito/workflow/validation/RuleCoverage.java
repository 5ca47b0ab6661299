package org.hito.workflow.validation;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.workflow.validation.DmnTable.Column;
import org.jspecify.annotations.Nullable;

/**
 * Finds overlaps and gaps among the rules of a DMN decision table, by trying values at and around every constant of
 * each input column.
 */
final class RuleCoverage {

    /** Smaller than the difference between any two constants. */
    private static final BigDecimal STEP = new BigDecimal("1e-10");

    private final int rules;

    /** For each column, the distinct sets of rules that one value can match. */
    private final List<Set<BitSet>> matches = new ArrayList<>();

    /**
     * @param cells by column, then by rule
     * @param anyValue whether an input can be empty, fractional or outside its column's predefined values
     */
    RuleCoverage(int rules, List<Column> columns, List<List<FeelCell>> cells, boolean anyValue) {
        this.rules = rules;
        for (int i = 0; i < columns.size(); i++) {
            List<FeelCell> column = cells.get(i);
            Set<BitSet> sets = new HashSet<>();
            samples(columns.get(i), column, anyValue).forEach(it -> sets.add(matching(column, it)));
            if (anyValue && columns.get(i).kind() != CustomVariables.Kind.BOOLEAN) {
                sets.add(matching(column, null));
            }
            matches.add(sets);
        }
    }

    /** The later rules that can match the same inputs as this one. */
    IntStream overlapping(int rule) {
        BitSet common = allRules();
        for (Set<BitSet> column : matches) {
            BitSet together = new BitSet();
            column.stream().filter(it -> it.get(rule)).forEach(together::or);
            common.and(together);
        }
        return common.stream().filter(it -> it > rule);
    }

    /** The earlier rules that match all inputs that this one does. */
    IntStream covering(int rule) {
        BitSet common = allRules();
        matches.stream().flatMap(Set::stream).filter(it -> it.get(rule)).forEach(common::and);
        return common.stream().filter(it -> it < rule);
    }

    /** Whether some inputs match no rule. The work grows exponentially with the number of columns. */
    boolean hasGap() {
        return hasGap(0, allRules());
    }

    private boolean hasGap(int column, BitSet remaining) {
        if (remaining.isEmpty() || column == matches.size()) {
            return remaining.isEmpty();
        }
        return matches.get(column).stream()
                .map(it -> {
                    BitSet both = (BitSet) it.clone();
                    both.and(remaining);
                    return both;
                })
                .distinct()
                .anyMatch(it -> hasGap(column + 1, it));
    }

    /** The lowest number that matches no cell of a column although a lower one does. Fractions between two constants are not tried. */
    static Optional<BigDecimal> firstUnmatched(List<FeelCell> column) {
        Predicate<BigDecimal> unmatched = it -> matching(column, it).isEmpty();
        return column.stream()
                .flatMap(it -> it.constants().stream())
                .map(BigDecimal.class::cast)
                .flatMap(it -> Stream.of(it.subtract(BigDecimal.ONE), it, it.add(BigDecimal.ONE)))
                .sorted()
                .dropWhile(unmatched)
                .filter(unmatched)
                .findFirst();
    }

    private BitSet allRules() {
        BitSet all = new BitSet();
        all.set(0, rules);
        return all;
    }

    private static BitSet matching(List<FeelCell> column, @Nullable Object value) {
        BitSet matched = new BitSet();
        IntStream.range(0, column.size())
                .filter(it -> column.get(it).matches(value))
                .forEach(matched::set);
        return matched;
    }

    private static Stream<?> samples(Column column, List<FeelCell> cells, boolean anyValue) {
        Stream<Object> constants =
                cells.stream().flatMap(it -> it.constants().stream()).distinct();
        BigDecimal step = column.isInteger() && !anyValue ? BigDecimal.ONE : STEP;
        return switch (column.kind()) {
            case BOOLEAN -> Stream.of(true, false);
            case NUMBER ->
                Stream.concat(constants.map(BigDecimal.class::cast), Stream.of(BigDecimal.ZERO))
                        .flatMap(it -> Stream.of(it.subtract(step), it, it.add(step)));
            case DATE ->
                constants
                        .map(LocalDateTime.class::cast)
                        .flatMap(it -> Stream.of(it.minusNanos(1), it, it.plusNanos(1)));
            // No constant can contain a quotation mark, so it represents all other texts.
            case CHOICE, TEXT ->
                anyValue || column.predefined().isEmpty()
                        ? Stream.concat(constants, Stream.of("\""))
                        : column.predefined().stream();
        };
    }
}
