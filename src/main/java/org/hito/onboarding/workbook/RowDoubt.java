package org.hito.onboarding.workbook;

import java.util.List;
import org.hito.finance.accounting.RowDecision;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;

/**
 * A reason why a row of a workbook may not belong in the import.
 *
 * @param code of the warning
 * @param certain whether the row is left out without a question
 */
record RowDoubt(WorkbookRow row, String code, Message reason, boolean certain) {

    static RowDoubt of(WorkbookRow row, String code, Object... arguments) {
        return new RowDoubt(row, code, Message.of("past.review." + code, arguments), false);
    }

    RowDoubt asCertain() {
        return new RowDoubt(row, code, reason, true);
    }

    boolean leavesOut() {
        return certain || RowDecision.about(row.mapped(), row.line().number()) == RowDecision.LEAVE_OUT;
    }

    Question question() {
        int number = row.line().number();
        String key = RowDecision.key(row.mapped(), number);
        return Question.whetherToImport(
                        key,
                        describe("past.review.question"),
                        List.of(number),
                        row.mapped().answers())
                .withCode(code);
    }

    Remark leftOut() {
        return Remark.of("ROW_LEFT_OUT", describe("past.review.left-out"))
                .inSheet(row.mapped().sheet().name())
                .inRows(List.of(row.line().number()));
    }

    private Message describe(String key) {
        return Message.of(key, row.line().number(), row.line().words(), reason);
    }
}
