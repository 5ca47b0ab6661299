package org.hito.platform.list;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The row count and column totals of a list, over all rows that match its filters.
 *
 * @param complete false if there are more rows than {@code count}. There are no totals then
 * @param totals by column name and currency; the currency of a plain number is an empty string
 */
record ListSummary(long count, boolean complete, Map<String, Map<String, BigDecimal>> totals) {

    static <T> ListSummary of(List<T> rows, ListQuery<T> query) {
        Map<String, Map<String, BigDecimal>> totals = new HashMap<>();
        for (Column<T> column : query.totalled()) {
            rows.stream()
                    .filter(column.totalledRows)
                    .forEach(row -> add(totals, column, column.currency.apply(row), column.number(row)));
        }
        return new ListSummary(rows.size(), true, totals);
    }

    static void add(
            Map<String, Map<String, BigDecimal>> totals,
            Column<?> column,
            String currency,
            @Nullable BigDecimal amount) {
        if (amount != null) {
            totals.computeIfAbsent(column.name, it -> new TreeMap<>()).merge(currency, amount, BigDecimal::add);
        }
    }
}
