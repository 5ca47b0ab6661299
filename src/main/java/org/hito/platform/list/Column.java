package org.hito.platform.list;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.platform.download.ListExport;
import org.jspecify.annotations.Nullable;

/** One column of a {@link RecordList}. By default it appears on the page and in the export. */
public final class Column<T> {

    final String name;
    final ColumnType type;
    final Function<T, ? extends @Nullable Object> value;
    final List<Function<T, ? extends @Nullable Object>> notes = new ArrayList<>();

    String heading;
    List<Enum<?>> constants = List.of();
    Function<T, @Nullable String> link = row -> null;
    Function<T, String> currency = row -> "";
    Predicate<T> late = row -> false;
    String currencySql = "''";
    Predicate<T> totalledRows = row -> true;
    String totalledRowsSql = "true";

    @Nullable
    String sql;

    @Nullable
    String labelPrefix;

    @Nullable
    String fragment;

    @Nullable
    String absent;

    @Nullable
    String filter;

    @Nullable
    Column<T> parent;

    boolean title;
    boolean onPage = true;
    boolean exported = true;
    boolean sortable = true;
    boolean searched;
    boolean totalled;

    Column(String name, ColumnType type, Function<T, ? extends @Nullable Object> value) {
        this.name = name;
        this.type = type;
        this.value = value;
        this.heading = "export.column." + name;
    }

    /** Makes this the row's heading, which the page shows first. The default is the first column on the page. */
    public Column<T> title() {
        title = true;
        return this;
    }

    /** The message key of the heading on the page. The export keeps {@code export.column.<name>}. */
    public Column<T> heading(String key) {
        heading = key;
        return this;
    }

    /** The expression over the columns of a {@link SqlSource}, whose alias is {@code r}. Never pass user input. */
    public Column<T> sql(String expression) {
        sql = expression;
        return this;
    }

    /** Links the cell to a path. A null path leaves it as text. */
    public Column<T> link(Function<T, @Nullable String> path) {
        link = path;
        return this;
    }

    /** Adds a line of small text to the cell, on the page only. */
    public Column<T> note(Function<T, ? extends @Nullable Object> text) {
        notes.add(text);
        return this;
    }

    /** Shows this column as a line of small text in another one. The export keeps it as a column. */
    public Column<T> below(Column<T> other) {
        parent = other;
        return this;
    }

    /** The message that the page shows for a null value. */
    public Column<T> ifAbsent(String key) {
        absent = key;
        return this;
    }

    /** Marks a date as overdue. */
    public Column<T> lateIf(Predicate<T> overdue) {
        late = overdue;
        return this;
    }

    /** Reads the label of a constant from {@code <prefix>.<CONSTANT>}. */
    public Column<T> labels(String prefix) {
        labelPrefix = prefix;
        return this;
    }

    /**
     * Lets a fragment with the row as its only parameter draw the cell, for example {@code firms/needs :: answer}. In the title
     * column the fragment follows the title.
     */
    public Column<T> drawnBy(String templateAndFragment) {
        fragment = templateAndFragment;
        return this;
    }

    public Column<T> exportOnly() {
        onPage = false;
        return this;
    }

    public Column<T> pageOnly() {
        exported = false;
        return this;
    }

    public Column<T> unsorted() {
        sortable = false;
        return this;
    }

    /** Includes the column in the list's search, which ignores case and accents. */
    public Column<T> searched() {
        searched = true;
        return this;
    }

    /** Adds a filter with the column's name as its parameter. A date or time gets {@code from} and {@code to}. */
    public Column<T> filter() {
        return filter(name);
    }

    /** Adds a choice among the values of a label, status or flag. */
    public Column<T> filter(String parameter) {
        filter = parameter;
        return this;
    }

    /** Sums the column over all matching rows. Money is summed per currency. */
    public Column<T> total() {
        totalled = true;
        return this;
    }

    /** Like {@link #total()}, for money in a {@link SqlSource}. */
    public Column<T> total(String currencyExpression) {
        currencySql = currencyExpression;
        return total();
    }

    /** Like {@link #total()}, over some rows only. A {@link SqlSource} needs the same condition in SQL. */
    public Column<T> totalOf(Predicate<T> rows, String condition) {
        totalledRows = rows;
        totalledRowsSql = condition;
        return total();
    }

    boolean hasOwnCell() {
        return onPage && parent == null;
    }

    /** The value for people: a constant with its own label prefix becomes a message. */
    @Nullable
    Object shown(T row) {
        Object found = value.apply(row);
        return found instanceof Enum<?> constant ? label(constant) : found;
    }

    Object label(Enum<?> constant) {
        if (labelPrefix != null) {
            return ListExport.text(labelPrefix + "." + constant.name());
        }
        return constant;
    }

    String requiredSql() {
        return Objects.requireNonNull(
                sql, () -> "Column " + name + " needs sql(...) to be searched, filtered or summed");
    }

    /** Null for an absent value. */
    @Nullable
    BigDecimal number(T row) {
        Object found = value.apply(row);
        return found == null ? null : new BigDecimal(found.toString());
    }
}
