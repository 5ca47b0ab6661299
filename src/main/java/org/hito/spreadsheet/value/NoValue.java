package org.hito.spreadsheet.value;

import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Cell;

/** Recognises blank cells and the marks that publishers use for a missing value, such as {@code ..} and {@code n.d.} */
public final class NoValue {

    private static final Pattern MARK = Pattern.compile(
            "(?i)\\(?(?:\\$? ?\\p{Pd}+|[.…:]*|n[./]? ?[da]\\.?|s[./]? ?d\\.?|nan|null|sin (?:datos?|informaci[oóÓ]n)"
                    + "|no (?:disponible|aplica|data)|not (?:available|applicable))\\)?");

    private NoValue() {}

    public static boolean is(Cell cell) {
        return MARK.matcher(cell.text()).matches();
    }
}
