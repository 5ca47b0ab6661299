package org.hito.finance.accounting;

import java.util.List;
import org.hito.spreadsheet.mapping.Message;

/**
 * Thrown if a row of an imported accounting file cannot be parsed. It is caught row by row, and carries the message for the
 * user.
 */
final class AccountingRowException extends RuntimeException {

    private final transient Message text;

    private final transient List<FundingSourceMatcher.Pledge> candidates;

    AccountingRowException(String key, Object... arguments) {
        this(List.of(), key, arguments);
    }

    /** @param candidates the pledges among which the user can choose instead of correcting the file */
    AccountingRowException(List<FundingSourceMatcher.Pledge> candidates, String key, Object... arguments) {
        super(key, null, false, false);
        this.candidates = candidates;
        this.text = Message.of(key, arguments);
    }

    List<FundingSourceMatcher.Pledge> candidates() {
        return candidates;
    }

    Message text() {
        return text;
    }
}
