package org.hito.form;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One answer, formatted for display.
 *
 * @param text the value as text; empty for items, documents, tables and sections
 * @param items the selected options of a multiple choice
 * @param columns the headings of a table
 * @param rows the cells of a table, one per column
 * @param inside the values of a section
 */
public record FormValue(
        String path,
        String label,
        Kind kind,
        String text,
        List<String> items,
        List<FormDocument> documents,
        List<String> columns,
        List<List<FormValue>> rows,
        List<FormValue> inside) {

    /** How a value is displayed. */
    public enum Kind {
        LINE,
        PROSE,
        NUMBER,
        DATE,
        TICK,
        CHOICE,
        ITEMS,
        DOCUMENTS,
        TABLE,
        SECTION
    }

    /** Whether there is nothing to show, as in an empty table cell. */
    public boolean empty() {
        return text.isEmpty() && items.isEmpty() && documents.isEmpty() && rows.isEmpty() && inside.isEmpty();
    }

    /** Returns the value as a single line; empty for tables and sections. */
    public String line() {
        return Stream.of(Stream.of(text), items.stream(), documents.stream().map(FormDocument::name))
                .flatMap(it -> it)
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Returns a section with the same path. */
    public FormValue asSection(String heading, List<FormValue> values) {
        return new FormValue(path, heading, Kind.SECTION, "", List.of(), List.of(), List.of(), List.of(), values);
    }

    /** Replaces each section with its values. */
    public static Stream<FormValue> flatten(List<FormValue> values) {
        return values.stream().flatMap(it -> it.kind == Kind.SECTION ? flatten(it.inside) : Stream.of(it));
    }

    static FormValue ofText(FormField field, Kind kind, String text) {
        return new FormValue(
                field.path(), field.label(), kind, text, List.of(), List.of(), List.of(), List.of(), List.of());
    }

    static FormValue items(FormField field, List<String> items) {
        return new FormValue(
                field.path(), field.label(), Kind.ITEMS, "", items, List.of(), List.of(), List.of(), List.of());
    }

    static FormValue documents(FormField field, List<FormDocument> documents) {
        return new FormValue(
                field.path(), field.label(), Kind.DOCUMENTS, "", List.of(), documents, List.of(), List.of(), List.of());
    }

    static FormValue table(FormField field, List<String> columns, List<List<FormValue>> rows) {
        return new FormValue(
                field.path(), field.label(), Kind.TABLE, "", List.of(), List.of(), columns, rows, List.of());
    }

    static FormValue section(FormField field, List<FormValue> inside) {
        return new FormValue(
                field.path(), field.label(), Kind.SECTION, "", List.of(), List.of(), List.of(), List.of(), inside);
    }

    /** A line of text that does not come from a form's answers. */
    public static FormValue of(String path, String label, String text) {
        return new FormValue(path, label, Kind.PROSE, text, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
