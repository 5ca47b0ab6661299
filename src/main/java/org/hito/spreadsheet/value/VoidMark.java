package org.hito.spreadsheet.value;

import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Sheet;

/** Recognises a row that its own file marks as void. "Cancelado" does not count, because in Colombia it also means paid. */
public final class VoidMark {

    private static final Pattern WORDS = Pattern.compile("(?i)(anulad|reversad)[oa]|void(ed)?|annulled");

    private VoidMark() {}

    public static boolean isIn(Sheet.Line row) {
        return row.cells().stream().anyMatch(WORDS.asMatchPredicate());
    }
}
