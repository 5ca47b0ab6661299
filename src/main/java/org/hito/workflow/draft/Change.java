package org.hito.workflow.draft;

import org.hito.form.FormField;
import tools.jackson.databind.JsonNode;

/**
 * Something in a draft that a page has not shown.
 *
 * @param row the number of the field's row from 1, or 0
 * @param value the new value, or the rows that were added, removed or moved
 */
record Change(Kind kind, FormField field, int row, JsonNode value, Author author) {

    enum Kind {
        CHANGED,
        ROWS_ADDED,
        ROWS_REMOVED,
        ROWS_MOVED
    }
}
