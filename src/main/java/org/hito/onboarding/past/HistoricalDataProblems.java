package org.hito.onboarding.past;

import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;

/** Receives the errors and warnings found while importing an initiative's historical data from a workbook. */
public interface HistoricalDataProblems {

    /** An error, which prevents the whole import. {@code cell} is the text that caused it, or empty. */
    void fault(String sheet, int row, String column, Message message, String cell);

    /** A warning that is shown once for all rows of a column. Its text is {@code creation.arrival.warning.<code>}. */
    void note(String code, String sheet, String column, int row);

    void remark(Remark remark);
}
