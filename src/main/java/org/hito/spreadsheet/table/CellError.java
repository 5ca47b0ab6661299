package org.hito.spreadsheet.table;

import java.util.regex.Pattern;

/**
 * Recognises spreadsheet error values in Spanish and English: {@code #N/A}, {@code #¡REF!}, {@code #DIV/0!},
 * {@code Err:502}, or the hashes of a column that was too narrow. In a file with a broken encoding, {@code ¡} may be another
 * character.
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
