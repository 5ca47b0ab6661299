package org.hito.register;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.hito.annulment.Annullable;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordType;
import org.hito.command.GeneratedCommand;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.Column;
import org.hito.platform.list.SortKey;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares a plain record: one row that people enter in one form. A bean of this class gives it storage, the commands that add, correct
 * and annul it, a list with its export, a page and an API. The guide is {@code src/docs/developing/add-a-record-type.md}.
 *
 * <p>The record's components are the table's columns and the form's fields. Paths, the read rule and the audit events come from its
 * {@link RecordType}. The hooks apply both to a new record and to a correction; the row of a new record has only its ids.
 */
public final class Register<T extends Record> implements Annullable.Source, GeneratedCommand.Source {

    /** @param prefix of the operation ids */
    record Api(String prefix, String summary) {}

    private static final Pattern COLUMN_IN_PATH = Pattern.compile("\\{it\\.(\\w+)}");

    private final Class<T> record;
    private final RecordStore<T> store;
    private final RowCorrections corrections;
    private final RegisterColumns<T> columns;
    private final CommunityCalendar calendar;
    private final List<GeneratedCommand<?, ?>> commands = new ArrayList<>();
    private String home = "/";
    private @Nullable String added;
    private @Nullable String texts;
    private @Nullable Api api;
    private @Nullable String addLabel;

    Register(Class<T> record, RecordStore<T> store, RowCorrections corrections, CommunityCalendar calendar) {
        this.record = record;
        this.store = store;
        this.corrections = corrections;
        this.calendar = calendar;
        this.columns = new RegisterColumns<>(store.fields());
        store.fields().forEach(it -> corrections.fields().map(it.name(), it.column()));
        columns.title().ifPresent(it -> corrections.titledBy("it." + it.column()));
        if (store.fields().stream().noneMatch(it -> it.name().equals("initiative"))) {
            corrections.ownedBy("NULL");
        }
        listPath().ifPresent(it -> listedOn(it.replace("{id}", "{it.initiative}")));
        ownPage().ifPresent(it -> corrections.shownOn(it.replace("{id}", "{it.id}")));
    }

    // The declaration. Each method changes it and returns it.

    /** Who may add, correct and annul. Without this, nobody may. */
    public Register<T> writableBy(Function<StoredRow, Permission> permission) {
        corrections.writableBy(permission);
        return this;
    }

    /**
     * The form in which the record is entered and corrected.
     *
     * @param event the audit event of a new record
     * @param renamed fields whose column has another name, such as {@code firm=organisation}
     */
    public Register<T> form(String id, String event, String... renamed) {
        corrections.form(id, renamed);
        added = event;
        return this;
    }

    /**
     * Serves the {@link #form} at {@code <list>/new} and {@code POST /api<list>}. For other routes, extend {@link AddRecord} instead.
     *
     * @param summary for the OpenAPI document
     * @param title the message key of the form's title and of the link to it; the button is {@code <title>.do}
     * @param flashMessage the message key that is shown after success
     */
    public Register<T> addCommand(String summary, String title, String flashMessage) {
        commands.add(GeneratedAddCommand.of(this, new GeneratedAddCommand.Texts(summary, title, flashMessage)));
        return addButton(title);
    }

    /** Links the list to {@code /new} below it, for a register with an add command of its own. */
    public Register<T> addButton(String label) {
        addLabel = label;
        return this;
    }

    /**
     * Serves the list, and the record's own page if its type declares one.
     *
     * @param prefix of the texts {@code <prefix>.title}, {@code <prefix>.none} and, if it exists, {@code <prefix>.lead}
     */
    public Register<T> pages(String prefix) {
        texts = prefix;
        return this;
    }

    /**
     * Serves the same paths below {@code /api}.
     *
     * @param prefix of the permanent operation ids {@code <prefix>_all} and {@code <prefix>_one}
     * @param summary of the list, for the OpenAPI document
     */
    public Register<T> api(String prefix, String summary) {
        api = new Api(prefix, summary);
        return this;
    }

    /** Further items of the select list on the row {@code it}, for components that have no column. */
    public Register<T> selecting(String sql) {
        store.alsoSelect(sql);
        return this;
    }

    /** The descending order of the list. The default is the first date. */
    public Register<T> newestFirst(SortKey... keys) {
        columns.orderBy(keys);
        return this;
    }

    /** Changes the list column of a {@link Listed} component. */
    public Register<T> column(String component, Consumer<Column<T>> change) {
        columns.change(component, change);
        return this;
    }

    /** The page to return to after a change, with columns in braces, if it is not the list of the record type. */
    public Register<T> listedOn(String path) {
        corrections.listedOn(path);
        home = path;
        return this;
    }

    /** The options and the currency of the form. Any reader of the record may cause this call. */
    public Register<T> prefilledBy(Function<StoredRow, FormPrefill> options) {
        corrections.prefilledBy(options);
        return this;
    }

    public Register<T> checkedBy(RowCorrections.Rules across) {
        corrections.checkedBy(across);
        return this;
    }

    /** Gives access to the other hooks, such as locks and parts. */
    public Register<T> with(Consumer<RowCorrections> hooks) {
        hooks.accept(corrections);
        return this;
    }

    // What was declared

    public RecordStore<T> store() {
        return store;
    }

    @Override
    public RowCorrections annullable() {
        return corrections;
    }

    @Override
    public List<GeneratedCommand<?, ?>> commands() {
        return List.copyOf(commands);
    }

    /** The record's own page, or else the page that lists it. */
    public String page(T stored) {
        return ownPage()
                .map(it -> it.replace("{id}", store.id(stored).toString()))
                .orElseGet(() -> home(store.columns(stored)));
    }

    private String home(ObjectNode values) {
        return COLUMN_IN_PATH
                .matcher(home)
                .replaceAll(it -> values.path(it.group(1)).asString());
    }

    Class<T> record() {
        return record;
    }

    RegisterColumns<T> columns() {
        return columns;
    }

    Optional<String> listPath() {
        return store.type().first(Aspect.InitiativeSection.class).map(Aspect.InitiativeSection::path);
    }

    Optional<String> ownPage() {
        return store.type().ownPage();
    }

    String addedEvent() {
        return Objects.requireNonNull(added, () -> "The register of " + record.getSimpleName() + " needs form(...)");
    }

    Optional<String> addLabel() {
        return Optional.ofNullable(addLabel);
    }

    Optional<String> texts() {
        return Optional.ofNullable(texts);
    }

    Optional<Api> api() {
        return Optional.ofNullable(api);
    }

    LocalDate today() {
        return calendar.today();
    }

    /** The row of a record that is not stored yet. */
    StoredRow newRow(Map<String, UUID> references) {
        UUID id = UUID.randomUUID();
        ObjectNode values = JsonMapper.shared().valueToTree(references);
        return new StoredRow(id, references.get("initiative"), "", "", "", values.put("id", id.toString()));
    }

    StoredRow row(T stored) {
        String page = page(stored);
        return new StoredRow(
                store.id(stored), store.initiative(stored), columns.title(stored), page, page, store.columns(stored));
    }
}
