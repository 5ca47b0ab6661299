package org.hito.audit.record;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a kind of record that are written to the audit log. This one list builds both the audit entry and the
 * tamper check that compares the entry with the table row.
 */
record AuditedFields<T>(@Nullable Function<T, AuditStream> stream, List<Field<T>> fields, Map<String, String> keys) {

    /** The comparison and the query give these names a meaning of their own. */
    private static final Set<String> RESERVED =
            Set.of(Comparison.STATUS, Comparison.EVIDENCE, Comparison.AUTHOR, "initiative", "id");

    /**
     * @param select the item of the select list, or null for a value that is only logged
     * @param value null for the author, whom the audit log records by itself
     */
    record Field<T>(
            String name,
            @Nullable String select,
            @Nullable Function<T, ? extends @Nullable Object> value,
            boolean identifies) {}

    static <T> AuditedFields<T> of(Function<T, AuditStream> stream) {
        return new AuditedFields<>(stream, List.of(), Map.of());
    }

    static <T> AuditedFields<T> none() {
        return new AuditedFields<>(null, List.of(), Map.of());
    }

    AuditedFields<T> identifiedBy(String name, Function<T, UUID> id) {
        return with(new Field<>(allowed(name), select("id", name), id, true));
    }

    AuditedFields<T> column(String name, String column, Function<T, ? extends @Nullable Object> value) {
        return with(new Field<>(allowed(name), select(column, name), value, false));
    }

    AuditedFields<T> array(String name, String column, Function<T, List<String>> value) {
        return with(new Field<>(allowed(name), select("to_jsonb(" + column + ")::text", name + ":json"), value, false));
    }

    AuditedFields<T> author(String column) {
        return with(new Field<>(Comparison.AUTHOR, select(column, Comparison.AUTHOR), null, false));
    }

    AuditedFields<T> logged(String name, Function<T, ? extends @Nullable Object> value) {
        return with(new Field<>(name, null, value, false));
    }

    AuditedFields<T> loggedAs(String name, String key) {
        Map<String, String> more = new HashMap<>(keys);
        more.put(name, key);
        return new AuditedFields<>(stream, fields, Map.copyOf(more));
    }

    private AuditedFields<T> with(Field<T> field) {
        if (fields.stream().anyMatch(it -> it.name.equals(field.name))) {
            throw new IllegalArgumentException("The field " + field.name + " is declared twice");
        }
        return new AuditedFields<>(
                stream, Stream.concat(fields.stream(), Stream.of(field)).toList(), keys);
    }

    private static String allowed(String name) {
        if (RESERVED.contains(name)) {
            throw new IllegalArgumentException("The field name " + name + " is reserved; choose another one");
        }
        return name;
    }

    private static String select(String column, String name) {
        return column + " AS \"" + name + "\"";
    }

    /** The name of the field that selects this column unchanged, unless it is the id. */
    Optional<String> fieldOf(String column) {
        return fields.stream()
                .filter(it -> !it.identifies && select(column, it.name).equals(it.select))
                .map(Field::name)
                .findFirst();
    }

    Optional<String> authorColumn() {
        return fields.stream()
                .filter(it -> it.name.equals(Comparison.AUTHOR))
                .flatMap(it -> Stream.ofNullable(it.select))
                .map(select -> select.substring(0, select.indexOf(' ')))
                .findFirst();
    }

    boolean isEmpty() {
        return fields.isEmpty();
    }

    AuditEntry entry(String event, T record) {
        AuditStream owner = Objects.requireNonNull(stream, "Only a simple record type writes entries")
                .apply(record);
        AuditEntry entry = AuditEntry.of(owner, event);
        for (Field<T> field : fields) {
            Function<T, ? extends @Nullable Object> value = field.value;
            if (value != null) {
                entry = entry.with(keys.getOrDefault(field.name, field.name), json(value.apply(record)));
            }
        }
        return entry;
    }

    private static @Nullable Object json(@Nullable Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        return value == null || value instanceof Number || value instanceof Boolean || value instanceof List
                ? value
                : value.toString();
    }

    /** A field that an entry lacks is not compared, so fields can be added later. A row without any entry is always reported. */
    Comparison comparison(RecordType<?> type, AuditedRows rows, MergedOrganisationIds survivors) {
        List<Field<T>> columns = fields.stream().filter(it -> it.select != null).toList();
        List<String> ids =
                columns.stream().filter(Field::identifies).map(Field::name).toList();
        List<String> compared =
                columns.stream().filter(it -> !it.identifies).map(Field::name).toList();
        String query = "SELECT %s, %s FROM %s"
                .formatted(
                        type.hasInitiative() ? "id, initiative" : "id",
                        columns.stream().map(Field::select).collect(Collectors.joining(", ")),
                        type.table());
        return new Comparison(
                        type.name(),
                        Set.copyOf(type.eventNames()),
                        ids,
                        compared,
                        ids.isEmpty() ? Match.EACH : Match.LAST,
                        rows.of(type.shownAt(), type.pageColumn(), query),
                        new LoggedValues(keys, survivors))
                .since(compared.toArray(String[]::new))
                .alwaysEntered();
    }

    /** Skips values from which a name was erased, and replaces the id of a merged organisation with that of its survivor. */
    record LoggedValues(Map<String, String> keys, MergedOrganisationIds survivors) implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return value instanceof String text && Ids.find(text).isPresent()
                    ? survivors.of(event, text)
                    : Reading.unlessErased(event, value);
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return keys.getOrDefault(field, field);
        }
    }
}
