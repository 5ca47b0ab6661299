package org.hito.finance.accounting;

import org.hito.spreadsheet.mapping.Message;

/** Why a row of the file cannot be read. It is caught for each row. */
final class RowProblem extends RuntimeException {

    private final transient Message text;

    RowProblem(String key, Object... arguments) {
        super(key, null, false, false);
        this.text = Message.of(key, arguments);
    }

    Message text() {
        return text;
    }
}
