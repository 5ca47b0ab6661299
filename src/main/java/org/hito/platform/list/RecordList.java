package org.hito.platform.list;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.ui.Model;

/** The declaration of a list. Add columns in the order of the export, then call {@link #addTo}. */
public final class RecordList<T> {

    /** A command for the selected rows. It receives each row as a parameter {@code id}, and the list's URL as {@code back}. */
    record BulkAction(String label, String path, boolean post) {}

    record RecordType(String name, @Nullable UUID initiative) {}

    final String name;
    final ListSource<T> source;
    final List<Column<T>> columns = new ArrayList<>();
    final List<PageFilter> pageFilters = new ArrayList<>();
    final List<BulkAction> actions = new ArrayList<>();
    final Map<String, String> presets = new HashMap<>();
    private final Lists lists;

    String prefix = "";
    String caption;
    ListView.Empty empty = new ListView.Empty(null, "list.none", null, false);
    Predicate<T> selectable = row -> true;
    Predicate<T> exportedRows = row -> true;
    Function<T, @Nullable String> editPath = row -> null;

    @Nullable
    Function<T, ? extends @Nullable Object> id;

    @Nullable
    RecordType recordType;

    @Nullable
    Function<T, String> group;

    boolean writable;
    boolean exported = true;

    RecordList(Lists lists, String name, ListSource<T> source) {
        this.lists = lists;
        this.name = name;
        this.source = source;
        this.caption = "export.list." + name;
    }

    /** @param column its heading is {@code export.column.<column>}, and the {@code sort} parameter uses this name */
    public Column<T> column(String column, ColumnType type, Function<T, ? extends @Nullable Object> value) {
        Column<T> added = new Column<>(column, type, value);
        columns.add(added);
        return added;
    }

    public Column<T> text(String column, Function<T, ? extends @Nullable Object> value) {
        return column(column, ColumnType.TEXT, value);
    }

    /** A property of a part that may be absent. */
    public <P> Column<T> text(
            String column, Function<T, @Nullable P> part, Function<P, ? extends @Nullable Object> value) {
        return text(
                column, row -> Optional.ofNullable(part.apply(row)).map(value).orElse(null));
    }

    public Column<T> number(String column, Function<T, ? extends @Nullable Number> value) {
        return column(column, ColumnType.NUMBER, value);
    }

    /** The export has the amount only, so add a column for the currency if it varies. */
    public Column<T> money(String column, Function<T, @Nullable BigDecimal> amount, Function<T, String> currency) {
        Column<T> added = column(column, ColumnType.MONEY, amount);
        added.currency = currency;
        return added;
    }

    public Column<T> date(String column, Function<T, @Nullable LocalDate> value) {
        return column(column, ColumnType.DATE, value);
    }

    public Column<T> time(String column, Function<T, @Nullable Instant> value) {
        return column(column, ColumnType.TIME, value);
    }

    public Column<T> flag(String column, Function<T, @Nullable Boolean> value) {
        return column(column, ColumnType.FLAG, value);
    }

    /** Shows the text {@code <Type>.<CONSTANT>}, and sorts in the order of the constants. */
    public Column<T> label(
            String column, Class<? extends Enum<?>> type, Function<T, ? extends @Nullable Object> value) {
        Column<T> added = column(column, ColumnType.LABEL, value);
        added.constants = List.of(type.getEnumConstants());
        return added;
    }

    /** Shows the badge of {@code status.<CONSTANT>}, and sorts in the order of the constants. */
    public Column<T> status(
            String column, Class<? extends Enum<?>> type, Function<T, ? extends @Nullable Object> value) {
        Column<T> added = column(column, ColumnType.STATUS, value);
        added.constants = List.of(type.getEnumConstants());
        return added;
    }

    /** A last column with a row's own buttons, which this fragment draws. */
    public Column<T> buttons(String templateAndFragment) {
        return text("buttons", row -> null)
                .heading("list.buttons")
                .drawnBy(templateAndFragment)
                .pageOnly()
                .unsorted();
    }

    /** Shows a filter that the handler has already applied to the source. */
    public RecordList<T> filter(PageFilter filter) {
        pageFilters.add(filter);
        return this;
    }

    /** The value of a filter whose parameter is absent from the URL. An empty parameter clears the filter. */
    public RecordList<T> preset(String parameter, String value) {
        presets.put(parameter, value);
        return this;
    }

    /**
     * Says that the rows are records that can be corrected and annulled, as far as {@link ListedRecords} agrees.
     *
     * @param initiative null for a list across initiatives
     */
    public RecordList<T> records(
            String type, @Nullable UUID initiative, Function<T, ? extends @Nullable Object> rowId) {
        recordType = new RecordType(type, initiative);
        return ids(rowId);
    }

    /** Identifies the rows for {@link #action}, if they are not {@link #records}. */
    public RecordList<T> ids(Function<T, ? extends @Nullable Object> rowId) {
        id = rowId;
        return this;
    }

    /** Whether to offer bulk actions and editing. This only shows buttons: each command checks its own permission. */
    public RecordList<T> writable(boolean mayWrite) {
        writable = mayWrite;
        return this;
    }

    /** Gives each row of a {@link #writable} list a link that opens the form at this path in place. Null means no link. */
    public RecordList<T> editable(Function<T, @Nullable String> path) {
        editPath = path;
        return this;
    }

    /** Limits the rows that get a checkbox. */
    public RecordList<T> selectable(Predicate<T> rows) {
        selectable = rows;
        return this;
    }

    /** Adds a button that posts the selected rows as {@code id} parameters, and the list's URL as {@code back}. */
    public RecordList<T> action(String labelKey, String path) {
        actions.add(new BulkAction(labelKey, path, true));
        return this;
    }

    /** Adds a button that opens a page with the same parameters, for an action that has a question to ask. */
    public RecordList<T> actionPage(String labelKey, String path) {
        actions.add(new BulkAction(labelKey, path, false));
        return this;
    }

    /** What the page shows if the list has no rows at all. */
    public RecordList<T> empty(String icon, String titleKey, String textKey) {
        empty = new ListView.Empty(icon, titleKey, textKey, false);
        return this;
    }

    /** A single line instead, for a list that is only a part of its page. */
    public RecordList<T> empty(String key) {
        empty = new ListView.Empty(null, key, null, false);
        return this;
    }

    /** A single line and the filters, for a list that has no rows until the user searches. */
    public RecordList<T> emptyUntilFiltered(String key) {
        empty = new ListView.Empty(null, key, null, true);
        return this;
    }

    /** The table's name for screen readers. The default is {@code export.list.<name>}. */
    public RecordList<T> caption(String key) {
        caption = key;
        return this;
    }

    /** For a second list on a page: its parameters begin with its name, as in {@code deliveries-sort}. */
    public RecordList<T> prefixed() {
        prefix = name + "-";
        return this;
    }

    /** Puts the rows under headings while no column sorts them. The source must return the rows of a group together. */
    public RecordList<T> groupedBy(Function<T, String> headingKey) {
        group = headingKey;
        return this;
    }

    public RecordList<T> withoutExport() {
        exported = false;
        return this;
    }

    /** Leaves rows out of the export that the page shows only as context. */
    public RecordList<T> exportedRows(Predicate<T> rows) {
        exportedRows = rows;
        return this;
    }

    /** Reads the requested page, adds it to the model as {@code list}, and offers the export. */
    public ListView<T> addTo(Model model) {
        return addTo(model, "list");
    }

    public ListView<T> addTo(Model model, String attribute) {
        ListView<T> view = lists.read(this, model);
        model.addAttribute(attribute, view);
        return view;
    }

    /** For a board or a timeline: adds the handler's filters as {@code filters} and offers the export, but reads no rows. */
    public void addFiltersTo(Model model) {
        model.addAttribute("filters", lists.filters(this, model));
    }

    boolean canSort(Column<T> column) {
        return column.sortable && column.onPage && source.canSort(column);
    }
}
