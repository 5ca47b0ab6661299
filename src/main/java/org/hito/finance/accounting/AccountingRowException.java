package org.hito.finance.accounting;

import org.hito.spreadsheet.mapping.Message;

/**
 * Thrown if a row of an imported accounting file cannot be parsed. It is caught row by row, and carries the message for the
 * user.
 */
final class AccountingRowException extends RuntimeException {

    private final transient Message text;

    AccountingRowException(String key, Object... arguments) {
        super(key, null, false, false);
        this.text = Message.of(key, arguments);
    }

    Message text() {
        return text;
    }
}
