package org.hito.spreadsheet.value;

import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Sheet;

/**
 * Recognises a spreadsheet row that is marked as void by a cell such as "Anulado". "Cancelado" does not count, because
 * in Colombia it also means paid.
 */
public final class VoidMark {

    private static final Pattern WORDS = Pattern.compile("(?i)(anulad|reversad)[oa]|void(ed)?|annulled");

    private VoidMark() {}

    public static boolean isIn(Sheet.Line row) {
        return row.cells().stream().anyMatch(WORDS.asMatchPredicate());
    }
}
