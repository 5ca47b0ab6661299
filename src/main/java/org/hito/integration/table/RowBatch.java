package org.hito.integration.table;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.hito.audit.record.LiveColumn;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveTable;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.i18n.LocaleContextHolder;

/** Fills in the computed columns and labels for a batch of rows of a live table (a data feed for Excel and Power BI). */
final class RowBatch {

    private final List<Map<String, @Nullable Object>> rows;
    private final MessageSource texts;
    private final Locale locale = LocaleContextHolder.getLocale();
    private final Map<Lookup<?>, Map<String, ?>> loaded = new HashMap<>();

    RowBatch(List<Map<String, @Nullable Object>> rows, MessageSource texts) {
        this.rows = rows;
        this.texts = texts;
    }

    static String id(Map<String, @Nullable Object> row) {
        return String.valueOf(row.get(LiveTable.ID));
    }

    void compute(List<LiveColumn> columns) {
        for (Map<String, @Nullable Object> values : rows) {
            LiveColumn.Row row = new BatchRow(values);
            columns.forEach(it -> values.put(it.name(), plain(it.value().apply(row))));
        }
    }

    private @Nullable Object plain(@Nullable Object value) {
        if (value instanceof MessageSourceResolvable message) {
            return texts.getMessage(message, locale);
        }
        return value instanceof Enum<?> constant ? constant.name() : value;
    }

    private final class BatchRow implements LiveColumn.Row {

        private final Map<String, @Nullable Object> values;

        BatchRow(Map<String, @Nullable Object> values) {
            this.values = values;
        }

        @Override
        public @Nullable Object get(String column) {
            return values.get(column);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <R> Optional<R> find(Lookup<R> lookup) {
            Map<String, ?> byId = loaded.computeIfAbsent(
                    lookup, it -> it.load(rows.stream().map(RowBatch::id).toList()));
            return Optional.ofNullable((R) byId.get(id(values)));
        }
    }
}
