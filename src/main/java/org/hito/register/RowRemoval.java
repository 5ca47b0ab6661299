package org.hito.register;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.audit.record.Amendments;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.platform.Ids;
import org.hito.platform.sql.Rows;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Deletes a record's database row together with its own child rows (its "parts"), unless another record refers to one
 * of them. It finds both through the foreign keys of the database.
 */
@Component
public class RowRemoval {

    /** A foreign key, seen from the table that it refers to. */
    record ForeignKey(String child, String childColumns, String parentColumns) {}

    /** Rows of a table, by an SQL condition on {@code :id}. */
    private record Selection(String table, String condition) {}

    /** The rows to delete, and those that must not exist. */
    private record Plan(List<Selection> own, List<Selection> others) {

        Plan without(Set<String> tables) {
            return new Plan(
                    own,
                    others.stream().filter(it -> !tables.contains(it.table)).toList());
        }
    }

    private final Map<String, List<ForeignKey>> keys = new ConcurrentHashMap<>();
    private final JdbcClient jdbc;
    private final RecordTypes types;
    private final AnnullableRecordLoader records;
    private final Amendments amendments;
    private final MessageSource messages;

    RowRemoval(
            JdbcClient jdbc,
            RecordTypes types,
            AnnullableRecordLoader records,
            Amendments amendments,
            MessageSource messages) {
        this.jdbc = jdbc;
        this.types = types;
        this.records = records;
        this.amendments = amendments;
        this.messages = messages;
    }

    /** Throws {@link DependentRecords} if rows outside the parts refer to the record. */
    void remove(String table, Set<String> parts, StoredRow row) {
        Plan plan = plan(table, parts);
        requireUnused(plan, row);
        delete(plan, row.id());
    }

    /** Returns false, and deletes nothing, if rows outside the parts refer to the record. The caller logs the removal. */
    public boolean removeIfUnused(String table, Set<String> parts, UUID id) {
        if (isUsed(table, parts, id)) {
            return false;
        }
        delete(plan(table, parts), id);
        return true;
    }

    private void delete(Plan plan, UUID id) {
        plan.own.forEach(it -> jdbc.sql("DELETE FROM %s WHERE %s".formatted(it.table, it.condition))
                .param("id", id)
                .update());
    }

    void requireUnused(String table, Set<String> parts, Set<String> cleared, StoredRow row) {
        requireUnused(plan(table, parts).without(cleared), row);
    }

    public boolean isUsed(String table, Set<String> parts, UUID id) {
        return isUsed(table, parts, Set.of(), id);
    }

    boolean isUsed(String table, Set<String> parts, Set<String> cleared, UUID id) {
        String sql = plan(table, parts).without(cleared).others.stream()
                .map(it -> " OR EXISTS (SELECT 1 FROM %s it WHERE %s)".formatted(it.table, it.condition))
                .collect(Collectors.joining("", "SELECT false", ""));
        return jdbc.sql(sql).param("id", id).query(Boolean.class).single();
    }

    private void requireUnused(Plan plan, StoredRow row) {
        List<Dependent> dependents = plan.others.stream()
                .flatMap(it -> dependents(it, row).stream())
                .distinct()
                .toList();
        if (!dependents.isEmpty()) {
            throw new DependentRecords("problem.record-in-use", dependents);
        }
    }

    private Plan plan(String table, Set<String> parts) {
        List<Selection> own = new ArrayList<>();
        List<Selection> others = new ArrayList<>();
        collect(new Selection(table, "id = :id"), parts, own, others);
        types.all(Aspect.Reference.class)
                .forEach(it -> others.add(new Selection(it.table(), it.column() + " = :id AND " + it.condition())));
        return new Plan(own, others);
    }

    /** Parts come before the rows that they refer to. */
    private void collect(Selection rows, Set<String> parts, List<Selection> own, List<Selection> others) {
        Set<String> remaining =
                parts.stream().filter(it -> !it.equals(rows.table)).collect(Collectors.toSet());
        for (ForeignKey key : keys.computeIfAbsent(rows.table, this::keysTo)) {
            Selection children = new Selection(
                    key.child,
                    "(%s) IN (SELECT %s FROM %s WHERE %s)"
                            .formatted(key.childColumns, key.parentColumns, rows.table, rows.condition));
            if (remaining.contains(key.child)) {
                collect(children, remaining, own, others);
            } else if (!parts.contains(key.child)) {
                others.add(children);
            }
        }
        own.add(rows);
    }

    private List<ForeignKey> keysTo(String table) {
        return jdbc.sql("""
                        SELECT c.conrelid::regclass::text AS child,
                          (SELECT string_agg(attname, ', ' ORDER BY array_position(c.conkey, attnum)) FROM pg_attribute
                           WHERE attrelid = c.conrelid AND attnum = ANY (c.conkey)) AS child_columns,
                          (SELECT string_agg(attname, ', ' ORDER BY array_position(c.confkey, attnum)) FROM pg_attribute
                           WHERE attrelid = c.confrelid AND attnum = ANY (c.confkey)) AS parent_columns
                        FROM pg_constraint c WHERE c.contype = 'f' AND c.confrelid = CAST(? AS regclass) ORDER BY 1, 2
                        """).param(table).query(Rows.of(ForeignKey.class)).list();
    }

    private List<Dependent> dependents(Selection rows, StoredRow row) {
        return ids(rows, row.id()).stream()
                .map(id -> dependent(rows.table, id, row))
                .toList();
    }

    /** A row without an id of its own has that of the record. */
    private List<UUID> ids(Selection rows, UUID record) {
        String sql = "SELECT coalesce(to_jsonb(it) ->> 'id', '') FROM %s it WHERE %s LIMIT %d"
                .formatted(rows.table, rows.condition, DependentRecords.MAX_LISTED);
        return jdbc.sql(sql).param("id", record).query(String.class).list().stream()
                .map(id -> Ids.find(String.valueOf(id)).orElse(record))
                .toList();
    }

    /** A record that can be annulled is named, if the user may read it. Of others, only the kind is given. */
    private Dependent dependent(String table, UUID id, StoredRow row) {
        Optional<AnnullableRecord> readable = amendments.all().stream()
                .filter(it -> it.records().table().equals(table))
                .findFirst()
                .flatMap(it -> records.find(it.records().name(), id));
        if (readable.isPresent()) {
            AnnullableRecord record = readable.get();
            return new Dependent(
                    record.type(), id, label("record-type." + record.type()) + ": " + record.title(), record.path());
        }
        String kind = types.all().stream()
                .filter(it -> it.all(Aspect.Table.class).contains(new Aspect.Table(table)))
                .map(RecordType::name)
                .findFirst()
                .orElse("other");
        return new Dependent(
                kind, row.id(), label("record-type." + kind, "audit.record." + kind, "record-type.other"), row.page());
    }

    private String label(String... keys) {
        return messages.getMessage(new DefaultMessageSourceResolvable(keys), LocaleContextHolder.getLocale());
    }
}
