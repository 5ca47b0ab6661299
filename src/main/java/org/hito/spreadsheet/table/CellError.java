package org.hito.spreadsheet.table;

import java.util.regex.Pattern;

/**
 * What spreadsheets write into a cell that they cannot reckon or show, in Spanish and in English: {@code #N/A}, {@code #¡REF!},
 * {@code #DIV/0!}, {@code Err:502}, or hashes where a column was too narrow. A file that lost its letters has another mark for
 * {@code ¡}.
 */
public final class CellError {

    private static final Pattern WRITTEN = Pattern.compile(
            "#N/[AD]!?|#\\W?[A-Z]{3,16}(/0)?[!?]|#(GETTING_DATA|OBTENIENDO_DATOS)|Err:[0-9]{3}|#{3,}",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private CellError() {}

    public static boolean is(String cell) {
        return !cell.isEmpty() && WRITTEN.matcher(cell.strip()).matches();
    }
}
