package org.hito.spreadsheet.table;

/** Regular expressions for the bullet or number that starts an item of a word processor's list. */
public final class ListMarks {

    /** Word copies the bullets of its symbol fonts as private-use characters, or as the letters that share their codes. */
    private static final String BULLET = "[•·▪■●○◦‣➢►*\\p{Pd}\\p{Co}]";

    public static final String WITH_TAB =
            " *+(?:" + BULLET + "|[o§Øü]|\\(?(?:\\d{1,3}(?:\\.\\d{1,2}){0,3}|[a-zA-Z]|[ivxIVX]{2,4})[.)]) *+\t";
    public static final String WITH_SPACE =
            " *+(?:" + BULLET + "|\\d{1,3}[.)]|[a-z]\\))\\h++(?=\\p{L}|[\"«“¿])|[•\\p{Co}]";

    private ListMarks() {}
}
