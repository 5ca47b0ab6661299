package org.hito.register;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordType;
import org.hito.initiative.RecordAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.RecordField;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the records of one {@link Register} (a declared record type with generated storage). Each write adds its
 * audit entry.
 */
public final class RecordStore<T extends Record> {

    /** The services that all stores share. */
    @Component
    record Services(
            JdbcClient jdbc, RowStore rows, RecordAccess access, AsOfReader past, AuditLog trail, CurrentUser actor) {}

    private final RecordType<T> type;
    private final Rows<T> mapper;
    private final List<RecordField> fields;
    private final Services services;
    private String selected = "it.*";

    RecordStore(RecordType<T> type, Class<T> record, Services services) {
        this.type = type;
        this.mapper = Rows.of(record);
        this.fields = RecordField.of(record);
        this.services = services;
    }

    void alsoSelect(String sql) {
        selected += ", " + sql;
    }

    /** Throws {@link NotFound} with {@code problem.<type>-not-found} unless the current user may read the record. */
    public T get(String id) {
        String notFound = "problem." + type.name() + "-not-found";
        UUID key = Ids.of(id, notFound);
        return services.past.readExisting(
                type.table(),
                key,
                () -> where("it.id = ?", key).stream()
                        .filter(this::mayRead)
                        .findFirst()
                        .orElseThrow(() -> new NotFound(notFound)));
    }

    private boolean mayRead(T record) {
        UUID initiative = initiative(record);
        return initiative == null ? type.readRule() == ReadRule.READERS : services.access.mayRead(type, initiative);
    }

    /**
     * The caller must apply the read rule.
     *
     * @param clause a condition on the row {@code it}, which may end with {@code ORDER BY}
     */
    public List<T> where(String clause, Object... parameters) {
        return services.jdbc
                .sql(select(clause))
                .params(parameters)
                .query(mapper)
                .list();
    }

    /** The records of an initiative that have all search terms in their texts. It applies the read rule. */
    SqlSource<T> of(UUID initiative, String terms) {
        services.access.requireRead(type, initiative);
        String all = select("it.initiative = :initiative");
        if (terms.isBlank()) {
            return SqlSource.of(services.jdbc, all, mapper).param("initiative", initiative);
        }
        String texts = fields.stream()
                .filter(it -> it.type() == String.class)
                .map(RecordField::column)
                .collect(Collectors.joining(", "));
        String found = "SELECT * FROM (%s) it WHERE searchable_text(concat_ws(' ', %s)) LIKE ALL (:terms)"
                .formatted(all, texts);
        return SqlSource.of(services.jdbc, found, mapper)
                .param("initiative", initiative)
                .param("terms", SearchPatterns.all(terms));
    }

    private String select(String clause) {
        return "SELECT %s FROM %s it WHERE %s".formatted(selected, type.table(), clause);
    }

    /** @param entry makes the audit entry of the stored record */
    T add(ObjectNode columns, Function<T, AuditEntry> entry) {
        fields.stream()
                .filter(it -> it.type() == boolean.class)
                .forEach(it -> columns.putIfAbsent(it.column(), BooleanNode.FALSE));
        T added = services.rows.insert(type.table(), signed(columns), selected, mapper);
        services.trail.record(entry.apply(added));
        return added;
    }

    /** Changes one column, and logs the whole record under this event. */
    public T change(T record, String event, String column, Object value) {
        return change(record, event, JsonMapper.shared().<ObjectNode>valueToTree(Map.of(column, value)));
    }

    T change(T record, String event, ObjectNode columns) {
        T changed = services.rows.replace(type.table(), id(record), signed(columns), selected, mapper);
        services.trail.record(type.entry(event, changed));
        return changed;
    }

    void lock(T record) {
        services.rows.lock(type.table(), id(record), initiative(record));
    }

    private ObjectNode signed(ObjectNode columns) {
        type.authorColumn()
                .ifPresent(it -> columns.put(it, services.actor.person().toString()));
        return columns;
    }

    RecordType<T> type() {
        return type;
    }

    List<RecordField> fields() {
        return fields;
    }

    UUID id(T record) {
        return Objects.requireNonNull(uuid(record, "id"));
    }

    @Nullable
    UUID initiative(T record) {
        return uuid(record, "initiative");
    }

    private @Nullable UUID uuid(T record, String name) {
        return (UUID) fields.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .map(it -> it.value(record))
                .orElse(null);
    }

    /** The record's values by column. */
    ObjectNode columns(T record) {
        ObjectNode columns = JsonNodeFactory.instance.objectNode();
        fields.forEach(it -> columns.set(it.column(), JsonMapper.shared().valueToTree(it.value(record))));
        return columns;
    }
}
