package org.hito.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.audit.record.Amendments;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordLookup;
import org.hito.audit.record.RecordType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.RecordAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Loads, corrects and annuls the database rows of every {@link Register} (a declared record type), and writes their audit
 * entries.
 */
@Component
class RowChanges {

    private static final int MAX_TITLE = 120;

    private final RowStore store;
    private final RowRemoval removal;
    private final Amendments amendments;
    private final Annulments annulments;
    private final RecordAccess access;
    private final RecordLookup lookup;
    private final TeamAccess team;
    private final People people;
    private final TaskForms forms;
    private final AuditLog auditLog;
    private final History history;

    RowChanges(
            RowStore store,
            RowRemoval removal,
            Amendments amendments,
            Annulments annulments,
            RecordAccess access,
            RecordLookup lookup,
            TeamAccess team,
            People people,
            TaskForms forms,
            AuditLog auditLog,
            History history) {
        this.store = store;
        this.removal = removal;
        this.amendments = amendments;
        this.annulments = annulments;
        this.access = access;
        this.lookup = lookup;
        this.team = team;
        this.people = people;
        this.forms = forms;
        this.auditLog = auditLog;
        this.history = history;
    }

    /**
     * Throws {@link NotFound} unless the current user may read the record.
     *
     * @param readers null for the read rule of the record type
     */
    StoredRow readable(String name, String described, UUID id, @Nullable Predicate<StoredRow> readers) {
        Amendments.Declared declared = amendments.get(name);
        Optional<StoredRow> stored = store.find(declared.records().table(), described, id);
        Optional<StoredRow> found = stored.isPresent()
                ? stored.filter(readers == null ? it -> mayRead(declared.type(), it.owner()) : readers)
                : annulments
                        .find(name, id)
                        .filter(it -> mayRead(declared.type(), it))
                        .map(RowChanges::annulled);
        return found.orElseThrow(() -> new NotFound("problem.not-found"));
    }

    private boolean mayRead(RecordType<?> type, @Nullable UUID initiative) {
        return initiative == null
                ? type.readRule() == ReadRule.READERS || people.current().has(Role.AUDITOR)
                : access.mayRead(type, initiative);
    }

    private boolean mayRead(RecordType<?> type, Annulment annulment) {
        UUID initiative = annulment.initiative();
        return initiative == null ? mayRead(type, initiative) : team.readsConfidential(initiative);
    }

    private static StoredRow annulled(Annulment it) {
        String page = "/records/" + it.type() + "/" + it.id();
        String list = it.initiative() == null ? "/" : "/initiatives/" + it.initiative() + "/annulled";
        return new StoredRow(
                it.id(),
                it.initiative(),
                String.valueOf(it.title()),
                page,
                list,
                JsonNodeFactory.instance.objectNode());
    }

    void lock(String name, StoredRow row) {
        store.lock(amendments.get(name).records().table(), row.id(), row.owner());
    }

    ChangeLog log(String name, StoredRow row) {
        Amendable records = amendments.get(name).records();
        return ChangeLog.of(row.stream(), records.corrected(), records.annulled())
                .about(row.id());
    }

    TaskForms.PreparedForm form(String id, RowForm fields, FormPrefill options, StoredRow row) {
        ObjectNode stored = fields.answers(row);
        TaskForms.PreparedForm blank = forms.blank(id, options.withData(null), row.id());
        FormSchema schema = fields.restrict(
                blank.schema(),
                stored,
                it -> Optional.ofNullable(lookup.titles(List.of(it)).get(it)));
        stored.retain(
                FormField.flatten(schema.fields()).stream().map(FormField::key).toList());
        return new TaskForms.PreparedForm(
                blank.form(),
                schema,
                stored,
                stored.deepCopy(),
                blank.topic(),
                Map::of,
                ListIds.NONE,
                FormSources.NONE);
    }

    /** Returns the row, regardless of the current user. */
    Optional<StoredRow> stored(String name, String described, UUID id) {
        return store.find(amendments.get(name).records().table(), described, id);
    }

    void requireUnused(String name, Set<String> parts, Set<String> cleared, StoredRow row) {
        removal.requireUnused(amendments.get(name).records().table(), parts, cleared, row);
    }

    boolean isUsed(String name, Set<String> parts, Set<String> cleared, UUID id) {
        return removal.isUsed(amendments.get(name).records().table(), parts, cleared, id);
    }

    /**
     * Returns false if nothing changed.
     *
     * @param evidence the SHA-256 of each file in the form
     */
    boolean correct(
            String name,
            String described,
            StoredRow row,
            ObjectNode columns,
            BiPredicate<StoredRow, ObjectNode> partsWriter,
            String grounds,
            Map<String, String> evidence) {
        Amendments.Declared declared = amendments.get(name);
        String table = declared.records().table();
        Amendments.Snapshot before = amendments.snapshot(declared, row.stream(), row.id());
        boolean partsChanged = partsWriter.test(row, columns);
        boolean rowChanged = !columns.isEmpty() && store.update(table, row.id(), columns);
        if (!rowChanged && !partsChanged) {
            return false;
        }
        Amendments.Snapshot after = amendments.snapshot(declared, row.stream(), row.id());
        String title = title(store.find(table, described, row.id()).orElseThrow());
        AuditEntry entry = amendments
                .correction(declared, row.stream(), row.id(), before, after)
                .with("grounds", grounds.isEmpty() ? null : grounds)
                .evidence(evidence);
        auditLog.record(
                title.equals(title(row))
                        ? entry.with(Annulments.TITLE, title)
                        : entry.changed(Annulments.TITLE, title(row), title));
        return true;
    }

    void annul(String name, Set<String> parts, StoredRow row, String grounds) {
        Amendments.Declared declared = amendments.get(name);
        annul(declared, parts, row, amendments.snapshot(declared, row.stream(), row.id()), grounds);
    }

    /** Annuls the rows that were never corrected and that nothing refers to, and returns the others. All belong to one initiative. */
    Map<UUID, KeptReason> annulUnchanged(
            String name, Set<String> parts, List<StoredRow> rows, String grounds, Runnable onRow) {
        Amendments.Declared declared = amendments.get(name);
        AuditStream stream = rows.get(0).stream();
        Map<String, Amendments.Snapshot> snapshots = amendments.snapshots(
                declared, stream, rows.stream().map(StoredRow::id).toList());
        Set<String> corrected =
                history.of(ChangeLog.of(stream, declared.records().corrected()), Integer.MAX_VALUE).stream()
                        .flatMap(it -> Stream.ofNullable(it.data()))
                        .map(it -> String.valueOf(it.get(Amendable.RECORD)))
                        .collect(Collectors.toSet());
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (StoredRow row : rows) {
            if (corrected.contains(row.id().toString())) {
                kept.put(row.id(), KeptReason.CHANGED);
            } else {
                try {
                    annul(
                            declared,
                            parts,
                            row,
                            Objects.requireNonNull(snapshots.get(row.id().toString())),
                            grounds);
                } catch (DependentRecords used) {
                    kept.put(row.id(), KeptReason.USED);
                }
            }
            onRow.run();
        }
        return kept;
    }

    /** Throws {@link DependentRecords} before it changes anything. */
    private void annul(
            Amendments.Declared declared,
            Set<String> parts,
            StoredRow row,
            Amendments.Snapshot before,
            String grounds) {
        removal.remove(declared.records().table(), parts, row);
        AuditEntry entry = amendments.annulment(declared, row.stream(), row.id(), before);
        annulments.add(declared.records().name(), row.id(), grounds, null, entry.with(Annulments.TITLE, title(row)));
    }

    /** A long text is cut between words, so that the erasure of a name still finds it whole. */
    private static String title(StoredRow row) {
        String title = row.title();
        int end = title.indexOf(' ', MAX_TITLE);
        return end < 0 ? title : title.substring(0, end) + " …";
    }
}
