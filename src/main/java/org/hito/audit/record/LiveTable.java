package org.hito.audit.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;

/**
 * A flat table for Excel and Power BI, which {@code /api/tables} serves. Table and column names are permanent.
 *
 * <p>SQL refers to the row {@code it} and the tables joined to it. It may use {@code :today}, {@code :zone} and the condition {@code
 * InitiativeAccess.SEEN}. The table's texts are {@code table.<name>} and {@code table.<name>.about}. A column's description is {@code
 * table.<name>.<column>}, or else {@code table.column.<column>}.
 */
public final class LiveTable implements Aspect {

    public static final String ID = "id";

    /** A table whose columns are the audited fields of a simple record. */
    record OfAuditedFields(String name, String condition) implements Aspect {}

    /** @param values of a column with constants; empty if they are all those that have a text below the prefix */
    public record Codes(String labelPrefix, List<String> values) {}

    private final String name;
    private final String from;
    private final String path;
    private final List<LiveColumn> columns = new ArrayList<>();
    private final Map<String, Codes> codes = new HashMap<>();
    private @Nullable String textKey;
    private String files = "NULL";
    private String condition = "true";
    private String initiative = "it.initiative";
    private @Nullable String initiativeFilter;
    private @Nullable Function<SearchScope, String> visibility;

    private LiveTable(String name, String from, String path) {
        this.name = name;
        this.from = from;
        this.path = path;
        text(ID, key());
    }

    /**
     * Starts a table with the column {@code id}. The other methods change it and return it.
     *
     * @param from a table with the alias {@code it}, and any joins that do not repeat its rows
     * @param page the page that shows a row, with columns in braces: {@code /needs/{it.id}}
     */
    public static LiveTable of(String name, String from, String page) {
        return new LiveTable(name, from, Searchable.link(page));
    }

    // Rows

    /** A unique text that identifies and orders the rows, if there is no UUID {@code it.id}. */
    public LiveTable keyedByText(String sql) {
        textKey = sql;
        columns.set(0, selected(ID, Type.TEXT, description(ID), sql));
        return this;
    }

    /** Leaves out rows for every reader, such as those that were corrected. */
    public LiveTable where(String sql) {
        condition = sql;
        return this;
    }

    /** Replaces the read rule of the record type with a condition on the single row. */
    public LiveTable visibleIf(Function<SearchScope, String> sql) {
        visibility = sql;
        return this;
    }

    /** The condition on {@code :initiative}, for a table without an {@link #initiative(String) initiative column}. */
    public LiveTable filteredBy(String sql) {
        initiativeFilter = sql;
        return this;
    }

    /** Any text or array with the ids of the row's documents. It is no column; evidence folders include these files. */
    public LiveTable files(String sql) {
        files = sql;
        return this;
    }

    // Columns

    public LiveTable text(String column, String sql) {
        return column(column, Type.TEXT, description(column), sql);
    }

    /** A text that is stored in another form than people write it. */
    public LiveTable text(String column, String sql, UnaryOperator<String> format) {
        return add(new LiveColumn(
                column,
                Type.TEXT,
                description(column),
                sql,
                row -> row.get(column) instanceof String stored ? format.apply(stored) : null));
    }

    public LiveTable integer(String column, String sql) {
        return column(column, Type.INTEGER, description(column), sql);
    }

    public LiveTable decimal(String column, String sql) {
        return column(column, Type.DECIMAL, description(column), sql);
    }

    public LiveTable flag(String column, String sql) {
        return column(column, Type.BOOLEAN, description(column), sql);
    }

    public LiveTable date(String column, String sql) {
        return column(column, Type.DATE, description(column), sql);
    }

    public LiveTable time(String column, String sql) {
        return column(column, Type.DATETIME, description(column), sql);
    }

    /** A constant and its {@link #labelled label}. */
    public LiveTable code(String column, String sql, String labelPrefix, Enum<?>... values) {
        return text(column, sql).labelled(labelPrefix, values);
    }

    /**
     * Adds {@code <column>Label} for the last column, with the text {@code <prefix>.<value>}.
     *
     * @param values needed only if other constants share the prefix
     */
    public LiveTable labelled(String prefix, Enum<?>... values) {
        String code = columns.getLast().name();
        codes.put(code, new Codes(prefix, Stream.of(values).map(Enum::name).toList()));
        return add(new LiveColumn(
                code + "Label",
                Type.TEXT,
                message("tables.label-of", code),
                null,
                row -> row.get(code) instanceof String value
                        ? new DefaultMessageSourceResolvable(new String[] {prefix + "." + value}, value)
                        : null));
    }

    /** An id, and {@code <column>Name} with the name of what it refers to. */
    public LiveTable reference(String column, String id, String nameSql) {
        return reference(column, description(column), id, nameSql);
    }

    /** The initiative of a row. The read rule and {@code ?initiative=} apply to it. */
    public LiveTable initiative(String id) {
        initiative = id;
        return reference("initiative", id, nameIn("initiative", id));
    }

    public LiveTable person(String column, String id) {
        return reference(column, id, nameIn("person", id));
    }

    public LiveTable organisation(String id) {
        return reference("organisation", id, nameIn("organisation", id));
    }

    /** A value that Java computes. An enum becomes its name. */
    public <R> LiveTable computed(
            String column, Type type, Lookup<R> lookup, Function<R, ? extends @Nullable Object> value) {
        return add(new LiveColumn(
                column,
                type,
                description(column),
                null,
                row -> row.find(lookup).map(value).orElse(null)));
    }

    LiveTable reference(String column, MessageSourceResolvable description, String id, String nameSql) {
        return column(column, Type.TEXT, message("tables.id-of", description), id)
                .column(column + "Name", Type.TEXT, description, nameSql);
    }

    LiveTable column(String column, Type type, MessageSourceResolvable description, String sql) {
        return add(selected(column, type, description, sql));
    }

    MessageSourceResolvable description(String column, String... fallbackKeys) {
        return new DefaultMessageSourceResolvable(Stream.concat(
                        Stream.of("table." + name + "." + column, "table.column." + column), Stream.of(fallbackKeys))
                .toArray(String[]::new));
    }

    /** Selects a name from the published view of a table. */
    static String nameIn(String table, String id) {
        return "(SELECT named.%s FROM %s_view named WHERE named.id = %s)"
                .formatted(table.equals("person") ? "display_name" : "name", table, id);
    }

    private static LiveColumn selected(String column, Type type, MessageSourceResolvable description, String sql) {
        return new LiveColumn(column, type, description, sql, row -> row.get(column));
    }

    private static MessageSourceResolvable message(String key, Object argument) {
        return new DefaultMessageSourceResolvable(new String[] {key}, new Object[] {argument});
    }

    private LiveTable add(LiveColumn column) {
        if (columns.stream().anyMatch(it -> it.name().equals(column.name()))) {
            throw new IllegalArgumentException("The table %s has two columns %s".formatted(name, column.name()));
        }
        columns.add(column);
        return this;
    }

    // What was declared

    public String name() {
        return name;
    }

    public String from() {
        return from;
    }

    public String path() {
        return path;
    }

    public List<LiveColumn> columns() {
        return List.copyOf(columns);
    }

    public Optional<Codes> codesOf(String column) {
        return Optional.ofNullable(codes.get(column));
    }

    public String filesColumn() {
        return files;
    }

    public String key() {
        return Objects.requireNonNullElse(textKey, "it.id");
    }

    public boolean hasTextKey() {
        return textKey != null;
    }

    public String condition() {
        return condition;
    }

    /** False if the table is {@link #filteredBy filtered} by a condition of its own. */
    public boolean hasInitiativeColumn() {
        return initiativeFilter == null;
    }

    public String initiativeColumn() {
        return initiative;
    }

    public String initiativeFilter() {
        return Objects.requireNonNullElse(initiativeFilter, initiative + " = :initiative");
    }

    public @Nullable Function<SearchScope, String> visibility() {
        return visibility;
    }
}
