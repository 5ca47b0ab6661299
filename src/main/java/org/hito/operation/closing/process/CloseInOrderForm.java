package org.hito.operation.closing.process;

import java.util.List;
import org.hito.initiative.closure.ClosureOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The form that closes an initiative: what happens to each item that is still open, and the director's closing
 * statement.
 *
 * @param money the unspent money; null in older forms, which did not list it separately
 * @param sure confirms that the closure is final; null in older forms
 */
record CloseInOrderForm(
        @Nullable List<Row> money,
        List<Row> matters,
        String farewell,
        @Nullable Boolean sure) {

    record Row(
            @Nullable String matter,
            ClosureOutcome.Fate fate,
            @Nullable String keeper) {}
}
