package org.hito.workflow.draft;

import org.hito.form.FormField;
import tools.jackson.databind.JsonNode;

/**
 * A difference between a form's answers and their source, as a {@link SourceMerge} found it.
 *
 * @param field the field of a cell, or else the list
 * @param path of the cell, row or list, such as {@code .actors[3fa85f645717].name}
 * @param row the id of the row, or empty
 * @param name by which people recognise the row, or empty
 * @param source as the property {@code from} names it
 * @param own the cell's value before the merge, or a list with the row
 * @param theirs the source's value of the cell, or a list with the row
 */
public record SourceChange(
        Kind kind,
        FormField field,
        String path,
        String row,
        String name,
        String source,
        JsonNode own,
        JsonNode theirs) {

    public enum Kind {
        /** A cell took the source's new value. */
        FOLLOWED,
        /** A new row was added. */
        ADDED,
        /** The rows took the source's new order. */
        MOVED,
        /** A row left with its source, in this merge or an earlier one. */
        LEFT,
        /** The list lacks a row, and nobody knows whether on purpose. */
        OFFERED,
        /** A person and the source have both changed a cell. */
        CONTESTED,
        /** The source has lost a row that a person edited. */
        ORPHANED
    }

    /** Whether a person must decide it. */
    public boolean isQuestion() {
        return kind == Kind.CONTESTED || kind == Kind.ORPHANED;
    }

    /** The field's label, after the name of its row. */
    public String label() {
        return name.isEmpty() ? field.label() : name + " · " + field.label();
    }

    /** The source's value of a cell as a short text. */
    String theirText() {
        String text = theirs.isValueNode() ? theirs.asString("") : theirs.toString();
        return field.type().isChoice() && theirs.isString() ? field.labelOf(text) : text;
    }

    /** Changes with the source's value, so that a choice never applies to a value that its page did not show. */
    String id() {
        return Conflict.id(kind + path, theirs);
    }
}
