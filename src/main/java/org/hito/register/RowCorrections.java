package org.hito.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.ChangeLog;
import org.hito.audit.record.Searchable;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares how the rows of one table are corrected and annulled, through the pages and routes below {@code /records/<name>}. Each
 * {@link Register} has one. A record with storage and commands of its own declares it as a bean.
 *
 * <p>A correction updates the row. An annulment deletes it, so no query can count it; as-of views and the audit log keep its values.
 * SQL refers to the row as {@code it}, and paths have its columns in braces: {@code /needs/{it.id}}.
 */
public final class RowCorrections implements Correctable<StoredRow> {

    /** Finds errors across the fields of a form. */
    public interface Rules {

        List<FieldError> check(StoredRow stored, Answers answers);
    }

    /** Sees a correction or an annulment with its reasons, before anything is stored. It may throw. */
    public interface Announcement {

        /** @param columns the new values; empty for an annulment */
        void announce(StoredRow stored, ObjectNode columns, String grounds);
    }

    private final String name;
    private final Supplier<RowChanges> changes;
    private final RowForm fields = new RowForm();
    private String owner = "it.initiative";
    private String title = "''";
    private String page;
    private @Nullable String list;
    private @Nullable Predicate<StoredRow> readers;
    private Function<StoredRow, Permission> writers =
            row -> Permission.granted().unless(true, () -> new NotAllowed("problem.record-not-correctable"));
    private Function<StoredRow, Permission> correctors = row -> Permission.granted();
    private boolean needsGrounds = true;
    private @Nullable String formId;
    private Function<StoredRow, FormPrefill> prefill = row -> FormPrefill.NONE;
    private Rules rules = (stored, answers) -> List.of();
    private Consumer<StoredRow> lock = row -> {};
    private BiConsumer<StoredRow, ObjectNode> beforeSave = (row, columns) -> {};
    private Consumer<StoredRow> beforeAnnul = row -> {};
    private Set<String> cleared = Set.of();
    private Consumer<StoredRow> keeper = row -> {};
    private Optional<CorrectionApproval> approval = Optional.empty();
    private Consumer<StoredRow> afterChange = row -> {};
    private Set<String> parts = Set.of();
    private Announcement announcement = (row, columns, grounds) -> {};
    private BiConsumer<StoredRow, ObjectNode> beforeShow = (row, columns) -> {};
    private BiFunction<StoredRow, FormSchema, FormSchema> adjustment = (row, schema) -> schema;
    private BiPredicate<StoredRow, ObjectNode> partsWriter = (row, columns) -> false;
    private final Map<String, Function<String, Optional<FormOption>>> openChoices = new HashMap<>();

    RowCorrections(String name, Supplier<RowChanges> changes) {
        this.name = name;
        this.changes = changes;
        this.page = "/records/" + name + "/{it.id}";
    }

    // The declaration. Each method changes it and returns it.

    /** SQL for the initiative, if it is not {@code it.initiative}. Write {@code NULL} for a record without one. */
    public RowCorrections ownedBy(String sql) {
        owner = sql;
        return this;
    }

    /** SQL for the record's name. It is logged, so it must not be the name of a person. */
    public RowCorrections titledBy(String sql) {
        title = sql;
        return this;
    }

    /** The record's own page. The default is the page that every record has below {@code /records}. */
    public RowCorrections shownOn(String path) {
        page = path;
        return this;
    }

    public RowCorrections listedOn(String path) {
        list = path;
        return this;
    }

    /** Replaces the read rule of the record type. */
    public RowCorrections readableBy(Predicate<StoredRow> condition) {
        readers = condition;
        return this;
    }

    /** Who may correct and annul. Without this, nobody may. */
    public RowCorrections writableBy(Function<StoredRow, Permission> permission) {
        writers = permission;
        return this;
    }

    /** Narrows {@link #writableBy} for corrections. */
    public RowCorrections correctableBy(Function<StoredRow, Permission> permission) {
        correctors = permission;
        return this;
    }

    /**
     * The form in which the record is corrected, usually the one in which it was entered. Without one, it can only be annulled.
     *
     * @param keys the fields that can be corrected. The column of {@code saidOn} is {@code said_on}; write {@code firm=organisation}
     *     for another one
     */
    public RowCorrections form(String id, String... keys) {
        formId = id;
        for (String key : keys) {
            String[] names = key.split("=", 2);
            fields.map(names[0], names.length == 2 ? names[1] : JdbcUtils.convertPropertyNameToUnderscoreName(key));
        }
        return this;
    }

    /** A correction needs no reason. An annulment still does. */
    public RowCorrections correctedWithoutGrounds() {
        needsGrounds = false;
        return this;
    }

    /** The options and the currency of the form. Any reader of the record may cause this call. */
    public RowCorrections prefilledBy(Function<StoredRow, FormPrefill> options) {
        prefill = options;
        return this;
    }

    /** Changes the form for one record, for example to give its numbers a unit. */
    public RowCorrections adjustedBy(BiFunction<StoredRow, FormSchema, FormSchema> change) {
        adjustment = change;
        return this;
    }

    /** A choice that also accepts values that the form does not list, such as any firm by its tax id. */
    public RowCorrections openChoice(String key, Function<String, Optional<FormOption>> lookup) {
        openChoices.put(key, lookup);
        return this;
    }

    /** Receives a copy of the columns before they fill the form. It may convert them, or add the values of parts. */
    public RowCorrections beforeShow(BiConsumer<StoredRow, ObjectNode> hook) {
        beforeShow = hook;
        return this;
    }

    /** Stores the new values that belong to parts, removes them from the columns, and returns whether any changed. */
    public RowCorrections partsSavedBy(BiPredicate<StoredRow, ObjectNode> writer) {
        partsWriter = writer;
        return this;
    }

    public RowCorrections announcedBy(Announcement hook) {
        announcement = hook;
        return this;
    }

    public RowCorrections checkedBy(Rules across) {
        rules = across;
        return this;
    }

    /** Takes a wider lock before the row's own, for rules that concern several rows. */
    public RowCorrections lockedBy(Consumer<StoredRow> wider) {
        lock = wider;
        return this;
    }

    /** Receives the stored row and the new values by column. It may change these, or throw. */
    public RowCorrections beforeSave(BiConsumer<StoredRow, ObjectNode> hook) {
        beforeSave = hook;
        return this;
    }

    /** Ends what runs for the record, such as a process. */
    public RowCorrections beforeAnnul(Consumer<StoredRow> hook) {
        beforeAnnul = hook;
        return this;
    }

    /** Tables from which a hook removes the references to the record, so that they do not prevent its annulment. */
    public RowCorrections clearing(String... tables) {
        cleared = Set.of(tables);
        return this;
    }

    /** The check throws if the record's own state prevents its annulment. Its page says so beforehand. */
    public RowCorrections keptBy(Consumer<StoredRow> check) {
        keeper = check;
        return this;
    }

    public RowCorrections approvedBy(CorrectionApproval council) {
        approval = Optional.of(council);
        return this;
    }

    /** Receives the row as it was, after a correction or an annulment. */
    public RowCorrections afterChange(Consumer<StoredRow> hook) {
        afterChange = hook;
        return this;
    }

    /** Tables whose rows are annulled with the record. A row in any other table that refers to it prevents the annulment. */
    public RowCorrections parts(String... tables) {
        parts = Set.of(tables);
        return this;
    }

    // What was declared

    String formId() {
        return Objects.requireNonNull(formId, () -> "The register " + name + " needs form(...)");
    }

    RowForm fields() {
        return fields;
    }

    FormPrefill options(StoredRow row) {
        return prefill.apply(row);
    }

    /** Validates a form that adds or replaces the row, and returns the columns to store. */
    ObjectNode accept(StoredRow row, FormInput input, Consumer<ObjectNode> completion) {
        lock.accept(row);
        ObjectNode answers = input.validate(ObjectNode.class, it -> rules.check(row, it));
        ObjectNode columns = fields.columns(input.form().schema(), answers);
        completion.accept(columns);
        beforeSave.accept(row, columns);
        return columns;
    }

    @Override
    public String type() {
        return name;
    }

    @Override
    public StoredRow find(UUID id) {
        return changes.get().readable(name, described(), id, readers);
    }

    @Override
    public StoredRow lock(UUID id) {
        StoredRow row = find(id);
        if (!row.annulled()) {
            lock.accept(row);
            changes.get().lock(name, row);
        }
        return find(id);
    }

    @Override
    public String title(StoredRow row) {
        return row.title();
    }

    @Override
    public String page(StoredRow row) {
        return row.page();
    }

    @Override
    public String list(StoredRow row) {
        return row.list();
    }

    @Override
    public @Nullable String pagePattern() {
        return page.endsWith("/{it.id}") ? page.replace("{it.id}", "{id}") : null;
    }

    @Override
    public @Nullable UUID initiative(StoredRow row) {
        return row.owner();
    }

    @Override
    public Permission permission(StoredRow row) {
        return row.annulled()
                ? Permission.granted().unless(true, () -> StateConflict.harmless("problem.record-annulled"))
                : writers.apply(row);
    }

    @Override
    public Permission correctionPermission(StoredRow row) {
        return row.annulled() ? Permission.granted() : correctors.apply(row);
    }

    @Override
    public ChangeLog changes(StoredRow row) {
        return changes.get().log(name, row);
    }

    @Override
    public boolean needsGrounds() {
        return needsGrounds;
    }

    @Override
    public boolean correctable() {
        return formId != null;
    }

    @Override
    public TaskForms.PreparedForm form(StoredRow row) {
        StoredRow shown = new StoredRow(
                row.id(),
                row.owner(),
                row.title(),
                row.page(),
                row.list(),
                row.columns().deepCopy());
        beforeShow.accept(row, shown.columns());
        TaskForms.PreparedForm form = changes.get().form(formId(), fields, prefill.apply(row), shown);
        return form.withSchema(adjustment.apply(row, form.schema()));
    }

    @Override
    public UUID correct(StoredRow row, FormInput input, String grounds) {
        return submit(row, input, grounds).id();
    }

    @Override
    public Submitted submit(StoredRow row, FormInput input, String grounds) {
        ObjectNode sent = input.raw().deepCopy();
        TaskForms.PreparedForm form = input.form();
        for (var choice : openChoices.entrySet()) {
            Optional<FormOption> named =
                    sent.path(choice.getKey()).asStringOpt().flatMap(choice.getValue());
            if (named.isPresent()) {
                sent.put(choice.getKey(), named.get().value());
                form = form.choosing(choice.getKey(), named.get());
            }
        }
        ObjectNode answers = input.validate(form, sent, ObjectNode.class, it -> rules.check(row, it));
        ObjectNode columns = fields.columns(input.form().schema(), answers);
        beforeSave.accept(row, columns);
        Optional<UUID> item = approval.flatMap(it -> it.askToCorrect(row, columns, grounds));
        if (!save(row, columns, grounds, input.evidence()) && item.isEmpty()) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        return new Submitted(row.id(), item.orElse(null));
    }

    /** Applies a correction that the council has approved. The caller holds the lock, and no permission is checked. */
    public void correctApproved(UUID id, ObjectNode columns, String grounds) {
        save(stored(id).orElseThrow(), columns, grounds, Map.of());
    }

    /** Returns false if nothing changed. */
    private boolean save(StoredRow row, ObjectNode columns, String grounds, Map<String, String> evidence) {
        announcement.announce(row, columns, grounds);
        boolean changed = changes.get().correct(name, described(), row, columns, partsWriter, grounds, evidence);
        if (changed) {
            afterChange.accept(row);
        }
        return changed;
    }

    @Override
    public Optional<String> warning(StoredRow row) {
        return approvalToAnnul(row).map(it -> "annul.needs-council");
    }

    @Override
    public void requireAnnullable(StoredRow row) {
        requireStateAllowsAnnulment(row);
        changes.get().requireUnused(name, parts, cleared, row);
    }

    @Override
    public void requireAnnullableBriefly(StoredRow row) {
        requireStateAllowsAnnulment(row);
        if (changes.get().isUsed(name, parts, cleared, row.id())) {
            throw DependentRecords.unnamed();
        }
    }

    private void requireStateAllowsAnnulment(StoredRow row) {
        keeper.accept(row);
        approval.ifPresent(it -> it.requireNothingPending(row));
    }

    @Override
    public Optional<UUID> askCouncil(StoredRow row, String grounds) {
        return approvalToAnnul(row).map(it -> {
            changes.get().requireUnused(name, parts, cleared, row);
            return it.askToAnnul(row, grounds);
        });
    }

    private Optional<CorrectionApproval> approvalToAnnul(StoredRow row) {
        return approval.filter(it -> !row.annulled() && it.isNeededToAnnul(row));
    }

    /** Whether another record refers to this one, and so prevents its annulment. */
    public boolean isUsed(UUID id) {
        return changes.get().isUsed(name, parts, cleared, id);
    }

    /** Applies an annulment that the council has approved. The caller holds the lock, and no permission is checked. */
    public void annulApproved(UUID id, String grounds) {
        annul(stored(id).orElseThrow(), grounds);
    }

    /** Returns the row, regardless of the current user. Empty if it is annulled. */
    public Optional<StoredRow> stored(UUID id) {
        return changes.get().stored(name, described(), id);
    }

    /**
     * Annuls the rows of an import that nobody has corrected or used, and returns the others. It checks no permission and calls no hook.
     *
     * @param rows of one initiative; the caller holds their locks
     * @param onRow is called after each row
     */
    public Map<UUID, KeptReason> annulUnchanged(List<StoredRow> rows, String grounds, Runnable onRow) {
        return rows.isEmpty() ? Map.of() : changes.get().annulUnchanged(name, parts, rows, grounds, onRow);
    }

    @Override
    public void annul(StoredRow row, String grounds) {
        keeper.accept(row);
        beforeAnnul.accept(row);
        announcement.announce(row, JsonNodeFactory.instance.objectNode(), grounds);
        changes.get().annul(name, parts, row, grounds);
        afterChange.accept(row);
    }

    private String described() {
        return "CAST(%s AS uuid), CAST(%s AS text), %s, %s"
                .formatted(owner, title, Searchable.link(page), Searchable.link(list == null ? page : list));
    }
}
