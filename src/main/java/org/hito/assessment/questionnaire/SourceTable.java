package org.hito.assessment.questionnaire;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.integration.table.CitedRow;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.util.comparator.Comparators;

/**
 * A live table (a flat reporting table) that questionnaires can query. It has no translated label columns, because a result
 * must not depend on the user's language.
 */
public record SourceTable(String name, Map<String, Column> columns) {

    public static final String CURRENCY = "currency";

    /** @param codes the message key of each allowed constant; empty for any other column */
    public record Column(String name, Type type, MessageSourceResolvable description, Map<String, String> codes) {

        public boolean isDate() {
            return type == Type.DATE || type == Type.DATETIME;
        }
    }

    public boolean has(String column) {
        return columns.containsKey(column);
    }

    public Column column(String column) {
        return Objects.requireNonNull(columns.get(column));
    }

    /** The first date column. */
    public Optional<String> dateColumn() {
        return columns.values().stream()
                .filter(Column::isDate)
                .map(Column::name)
                .findFirst();
    }

    Comparator<CitedRow> newestFirst() {
        String date = dateColumn().orElse("");
        return Comparator.<CitedRow, @Nullable Object>comparing(it -> it.get(date), Comparators.nullsLow())
                .reversed()
                .thenComparing(CitedRow::id);
    }
}
