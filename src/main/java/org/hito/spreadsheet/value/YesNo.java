package org.hito.spreadsheet.value;

import java.util.Set;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Cell;

/** Reads yes and no in Spanish and English. Any other word is an error. */
public final class YesNo {

    private static final Set<String> YES = Set.of("si", "s", "yes", "y", "x", "true", "verdadero", "1", "✓", "✔", "☑");
    private static final Set<String> NO = Set.of("no", "n", "false", "falso", "0", "☐");

    private YesNo() {}

    public static Reading<Boolean> read(Cell cell) {
        String plain = NameNormaliser.of(cell.text());
        String word = plain.isEmpty() ? cell.text() : plain;
        return YES.contains(word) || NO.contains(word)
                ? Reading.of(YES.contains(word), false)
                : Reading.unread(cell, ValueError.NOT_YES_OR_NO);
    }
}
