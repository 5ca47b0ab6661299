package org.hito.finance.accounting;

import java.util.Objects;
import org.hito.spreadsheet.mapping.MappedSheet;

/** What a person says about one row of an accounting file or a workbook, with the answer {@code row.<number>}. */
public enum RowDecision {
    /** Hito decides, whatever it has remembered. */
    AUTO,
    LEAVE_OUT,
    /** It is a receipt or an expense, and is compared with the ledger as usual. */
    ENTRY,
    /** It is not the payment that it resembles in the ledger. */
    OTHER_PAYMENT;

    public static final String KEY = "row";

    public static String key(MappedSheet sheet, int row) {
        return sheet.answerKey(KEY, String.valueOf(row));
    }

    public static RowDecision about(MappedSheet sheet, int row) {
        return Objects.requireNonNullElse(sheet.answers().get(key(sheet, row), RowDecision.class), AUTO);
    }

    boolean includes() {
        return this == ENTRY || this == OTHER_PAYMENT;
    }
}
