package org.hito.audit.record;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the audit entries for corrections and annulments of a record, from the same values that the tamper check compares
 * with the audit log.
 */
@Component
public class Amendments {

    /** An amendable table, and the record type that it belongs to. */
    public record Declared(RecordType<?> type, Amendable records) {}

    /** What the comparisons read of one record and its parts: all values of each field. */
    public static final class Snapshot {

        private final Map<String, List<@Nullable Object>> values = new LinkedHashMap<>();

        private Snapshot() {}

        private void add(Comparison comparison, Comparison.Row row) {
            Stream.concat(comparison.ids().stream(), comparison.fields().stream())
                    .forEach(field -> values.computeIfAbsent(field, it -> new ArrayList<>())
                            .add(row.values().get(field)));
        }

        private List<@Nullable Object> of(String field) {
            return values.getOrDefault(field, List.of());
        }

        /** The distinct values of the field that the other snapshot has less often. */
        private List<@Nullable Object> minus(Snapshot other, String field) {
            List<@Nullable Object> rest = new ArrayList<>(of(field));
            other.of(field).forEach(rest::remove);
            return new ArrayList<>(new LinkedHashSet<>(rest));
        }
    }

    /** These describe the entry itself, so they are logged only when they change. */
    private static final Set<String> OF_ENTRY = Set.of(Comparison.STATUS, Comparison.EVIDENCE, "initiative", "grounds");

    private final RecordTypes types;
    private final DeclaredComparisons comparisons;

    Amendments(RecordTypes types, DeclaredComparisons comparisons) {
        this.types = types;
        this.comparisons = comparisons;
    }

    public List<Declared> all() {
        return types.all().stream()
                .flatMap(type -> type.all(Aspect.Amended.class).stream().map(it -> new Declared(type, it.records())))
                .toList();
    }

    public Declared get(String name) {
        return all().stream()
                .filter(it -> it.records().name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("No record type declares amendable(\"" + name + "\", ...)"));
    }

    public Snapshot snapshot(Declared declared, AuditStream stream, UUID id) {
        return Objects.requireNonNull(snapshots(declared, stream, List.of(id)).get(id.toString()));
    }

    /** The snapshots of several records of one stream by their ids, which costs as much as one. */
    public Map<String, Snapshot> snapshots(Declared declared, AuditStream stream, Collection<UUID> ids) {
        Map<String, Snapshot> snapshots = new HashMap<>();
        ids.forEach(it -> snapshots.put(it.toString(), new Snapshot()));
        for (Comparison comparison : comparisons.of(declared.type())) {
            for (Comparison.Row row : comparison.rows().of(Set.of(stream))) {
                row.values().values().stream()
                        .distinct()
                        .map(snapshots::get)
                        .filter(Objects::nonNull)
                        .forEach(it -> it.add(comparison, row));
            }
        }
        return snapshots;
    }

    /** The entry has the values that the record had. */
    public AuditEntry annulment(Declared declared, AuditStream stream, UUID id, Snapshot before) {
        return describe(AuditEntry.of(stream, declared.records().annulled()), id, before);
    }

    /** The entry has each changed value before and after, and the other values as they are. */
    public AuditEntry correction(Declared declared, AuditStream stream, UUID id, Snapshot before, Snapshot after) {
        AuditEntry entry = describe(AuditEntry.of(stream, declared.records().corrected()), id, before);
        for (String field : before.values.keySet()) {
            List<@Nullable Object> was = before.minus(after, field);
            List<@Nullable Object> now = after.minus(before, field);
            if (was.size() > 1 || was.size() != now.size()) {
                throw new IllegalStateException(
                        "A correction of %s must change one value of %s, and add or remove no row"
                                .formatted(declared.records().name(), field));
            }
            if (!was.isEmpty()) {
                entry = entry.changed(Amendable.key(field), was.get(0), now.get(0));
            }
        }
        return entry;
    }

    private static AuditEntry describe(AuditEntry blank, UUID id, Snapshot snapshot) {
        AuditEntry entry = blank.with(Amendable.RECORD, id.toString());
        for (String field : snapshot.values.keySet()) {
            if (!OF_ENTRY.contains(field) && new HashSet<>(snapshot.of(field)).size() == 1) {
                entry = entry.with(Amendable.key(field), snapshot.of(field).get(0));
            }
        }
        return entry;
    }
}
