package org.hito.workflow.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.audit.AuditLog.EngineRow;
import org.hito.audit.History.EntryRef;
import org.hito.workflow.history.HistoryMismatch.Step;
import org.hito.workflow.history.HistoryMismatch.Tree;
import org.hito.workflow.history.LoggedHistory.Logged;
import org.jspecify.annotations.Nullable;

/**
 * Detects tampering with Camunda's process history. It rebuilds the expected history rows from the audit log, and
 * compares them with the stored rows.
 */
final class HistoryComparison {

    private record Key(String process, String id) {

        static Key of(EngineRow row) {
            return new Key(row.process(), row.id());
        }
    }

    /** @param entries by field, the entry that wrote it last */
    private record Expected(EngineRow row, Map<String, EntryRef> entries) {}

    private final Map<Key, Expected> expected = new LinkedHashMap<>();
    private final Map<Key, EngineRow> stored = new LinkedHashMap<>();
    private final List<EngineRow> duplicates = new ArrayList<>();

    /** The start and the end of a row may be logged in different streams, so the order follows from the values. */
    HistoryComparison(List<Logged> logged, List<EngineRow> rows) {
        logged.stream()
                .sorted(Comparator.comparing((Logged it) -> value(it.row(), HistoryValues.ENDED))
                        .thenComparing(it -> value(it.row(), HistoryValues.VERSION)))
                .forEach(this::apply);
        // the engine's update of a row that it never inserted changes nothing
        expected.values().removeIf(it -> !it.entries.containsKey(HistoryValues.STARTED));
        for (EngineRow row : rows) {
            if (stored.putIfAbsent(Key.of(row), row) != null) {
                duplicates.add(row);
            }
        }
    }

    private void apply(Logged logged) {
        EngineRow row = logged.row();
        Expected sum = expected.computeIfAbsent(
                Key.of(row),
                it -> new Expected(
                        new EngineRow(row.root(), row.process(), row.id(), new HashMap<>()), new HashMap<>()));
        sum.row.values().putAll(row.values());
        row.values().keySet().forEach(field -> sum.entries.put(field, new EntryRef(logged.stream(), logged.seq())));
    }

    List<HistoryMismatch> mismatches() {
        List<HistoryMismatch> found = new ArrayList<>();
        expected.forEach((key, logged) -> found.addAll(compare(logged, stored.get(key))));
        stored.forEach((key, row) -> {
            if (!expected.containsKey(key)) {
                found.add(inserted(row));
            }
        });
        duplicates.forEach(row -> found.add(inserted(row)));
        return found;
    }

    private List<HistoryMismatch> compare(Expected logged, @Nullable EngineRow row) {
        EntryRef start = Objects.requireNonNull(logged.entries.get(HistoryValues.STARTED));
        if (row == null) {
            return List.of(
                    mismatch(logged.row, HistoryMismatch.DELETED, value(logged.row, HistoryValues.STARTED), "", start));
        }
        return HistoryValues.FIELDS.stream()
                .filter(field -> !value(logged.row, field).equals(value(row, field)))
                .map(field -> mismatch(
                        logged.row,
                        field,
                        value(logged.row, field),
                        value(row, field),
                        logged.entries.getOrDefault(field, start)))
                .toList();
    }

    private HistoryMismatch inserted(EngineRow row) {
        return mismatch(row, HistoryMismatch.INSERTED, "", value(row, HistoryValues.STARTED), null);
    }

    private HistoryMismatch mismatch(
            EngineRow row, String field, String logged, String found, @Nullable EntryRef entry) {
        return new HistoryMismatch(
                tree(row),
                row.process(),
                value(row, HistoryValues.MODEL),
                isInstance(row) ? null : new Step(row.id(), value(row, HistoryValues.ELEMENT)),
                field,
                logged.isEmpty() ? null : logged,
                found.isEmpty() ? null : found,
                entry);
    }

    private Tree tree(EngineRow row) {
        EngineRow instance = instance(row.process());
        String id = instance == null ? row.root() : instance.root();
        EngineRow root = instance(id);
        return root == null
                ? new Tree(id, "", "")
                : new Tree(id, value(root, HistoryValues.MODEL), value(root, HistoryValues.BUSINESS_KEY));
    }

    /** As it was logged, or else as it is stored. */
    private @Nullable EngineRow instance(String process) {
        Key key = new Key(process, HistoryValues.INSTANCE);
        Expected logged = expected.get(key);
        return logged == null ? stored.get(key) : logged.row;
    }

    private static String value(EngineRow row, String field) {
        return field.equals(HistoryValues.ROOT) && isInstance(row)
                ? row.root()
                : row.values().getOrDefault(field, "");
    }

    private static boolean isInstance(EngineRow row) {
        return row.id().equals(HistoryValues.INSTANCE);
    }
}
