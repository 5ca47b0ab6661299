package org.hito.spreadsheet.table;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A part of a file that was skipped, or read in a way that the user should know about.
 *
 * @param line the row number, counted from 1; 0 for a sheet or a column
 * @param words the first text of the row, the heading of the column or the name of the sheet
 */
@Schema(name = "LeftOut")
public record IgnoredPart(Kind kind, int line, String words) {

    private static final int LONGEST = 80;

    public enum Kind {
        /** A row above the headings. */
        TITLE,
        TOTAL,
        SHEET,
        FOOTNOTE,
        REPEATED_HEADING,
        /** The first row of a second table with other headings. Nothing is read from there on. */
        OTHER_TABLE,
        HIDDEN_SHEET,
        /** Hidden, but read. */
        HIDDEN_ROW,
        /** Hidden, but read. */
        HIDDEN_COLUMN,
        /** A row whose double-encoded accents were repaired. */
        REPAIRED,
        /** A row with a formula that has no saved result. The cell is read as an error. */
        UNCALCULATED,
        /** The first row with a number that is shown in thousands or millions. The full number is read. */
        SCALED,
        /** A text file from DOS or an old Mac, with an example of its accents. Only imports stored up to 0.6.0 have it. */
        RARE_ENCODING
    }

    public IgnoredPart {
        words = words.length() > LONGEST ? words.substring(0, LONGEST) : words;
    }

    /** False for a part that was read, such as a hidden row. */
    public boolean skipped() {
        return switch (kind) {
            case TITLE, REPEATED_HEADING, TOTAL, FOOTNOTE, SHEET, OTHER_TABLE, HIDDEN_SHEET -> true;
            default -> false;
        };
    }

    public static IgnoredPart line(Kind kind, Sheet.Line line) {
        return new IgnoredPart(kind, line.number(), line.words());
    }

    /** The key of the message that describes this. Its arguments are the words and the line. */
    public String messageKey() {
        return "sheet.left." + kind;
    }
}
