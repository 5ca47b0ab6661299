package org.hito.finance.accounting;

import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing the rows of an accounting file with a balance or total.
 *
 * @param code of the warning if they differ
 * @param row where they part, or null
 */
record FileCheck(String code, boolean agrees, @Nullable Integer row, Message text) {

    static final String BALANCE = "BALANCE_DIFFERS";
    static final String TOTAL = "TOTAL_DIFFERS";

    static FileCheck agreeing(String code, String key, Object... arguments) {
        return new FileCheck(code, true, null, Message.of("accounting.check." + key, arguments));
    }

    static FileCheck differing(String code, @Nullable Integer row, String key, Object... arguments) {
        return new FileCheck(code, false, row, Message.of("accounting.check." + key, arguments));
    }

    Remark remark() {
        return Remark.of(code, text).inRows(Stream.ofNullable(row).toList());
    }
}
