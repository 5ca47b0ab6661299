package org.hito.register;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.audit.record.Audited;
import org.hito.platform.list.Column;
import org.hito.platform.list.ColumnType;
import org.hito.platform.list.RecordList;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.RecordField;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Derives the columns of a generated list page from the record components annotated with {@link Listed}. */
final class RegisterColumns<T extends Record> {

    private final List<RecordField> fields;
    private final Map<String, Consumer<Column<T>>> changes = new HashMap<>();
    private List<SortKey> order;

    RegisterColumns(List<RecordField> fields) {
        this.fields = fields;
        this.order = firstDate().map(it -> SortKey.date(it.column())).stream().toList();
    }

    void orderBy(SortKey... keys) {
        order = List.of(keys);
    }

    void change(String component, Consumer<Column<T>> change) {
        if (listed().noneMatch(it -> it.name().equals(component))) {
            throw new IllegalArgumentException("The component " + component + " is not @Listed");
        }
        changes.put(component, change);
    }

    SqlSource<T> ordered(SqlSource<T> source) {
        return source.descending(order.toArray(SortKey[]::new));
    }

    Optional<RecordField> title() {
        return listed().filter(it -> it.annotation(Listed.class).orElseThrow().title())
                .findFirst();
    }

    String title(T record) {
        return title().map(it -> it.value(record)).map(String::valueOf).orElse("");
    }

    /** The message key that labels a component on pages. */
    static Optional<String> label(RecordField field) {
        return field.annotation(Audited.class)
                .map(it -> "entry.data." + it.value())
                .or(() -> field.annotation(Listed.class).map(it -> "export.column." + it.value()));
    }

    /** @param page the link of a row's title; null for the page that every record has */
    void addTo(RecordList<T> list, Function<T, @Nullable String> page) {
        listed().forEach(field -> {
            Listed listed = field.annotation(Listed.class).orElseThrow();
            Column<T> column = column(list, field, listed)
                    .sql(field.column())
                    .heading(label(field).orElseThrow());
            if (listed.title()) {
                column.title().link(page);
            }
            changes.getOrDefault(field.name(), it -> {}).accept(column);
        });
    }

    @SuppressWarnings("unchecked")
    private Column<T> column(RecordList<T> list, RecordField field, Listed listed) {
        String name = listed.value();
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(field.type());
        if (type.isEnum()) {
            return list.label(name, (Class<? extends Enum<?>>) type, field::value)
                    .filter();
        }
        if (!listed.currency().isEmpty()) {
            return list.money(name, it -> (BigDecimal) field.value(it), it -> listed.currency())
                    .total("'" + listed.currency() + "'");
        }
        Column<T> column = list.column(name, columnType(type), field::value);
        if (type == String.class) {
            return column.searched();
        }
        return firstDate().filter(field::equals).isPresent() ? column.filter() : column;
    }

    private static ColumnType columnType(Class<?> type) {
        if (Number.class.isAssignableFrom(type)) {
            return ColumnType.NUMBER;
        }
        return Map.of(LocalDate.class, ColumnType.DATE, Instant.class, ColumnType.TIME, Boolean.class, ColumnType.FLAG)
                .getOrDefault(type, ColumnType.TEXT);
    }

    /** A date that may be null cannot be a sort key. */
    private Optional<RecordField> firstDate() {
        return fields.stream()
                .filter(it -> it.type() == LocalDate.class && !it.isNullable())
                .findFirst();
    }

    private Stream<RecordField> listed() {
        return fields.stream().filter(it -> it.annotation(Listed.class).isPresent());
    }
}
