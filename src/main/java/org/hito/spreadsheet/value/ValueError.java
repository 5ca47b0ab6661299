package org.hito.spreadsheet.value;

/** Why a cell could not be read. */
public enum ValueError {
    SPREADSHEET_ERROR,
    NOT_A_NUMBER,
    OTHER_DECIMAL_SIGN,
    OTHER_UNIT,
    OTHER_CURRENCY,
    NOT_A_DATE,
    MISSING_YEAR,
    INCOMPLETE_PERIOD,
    OTHER_DATE_ORDER,
    OTHER_PERIOD_KIND,
    NUMBERED_WEEK,
    NOT_YES_OR_NO;

    /** The key of the message, whose only argument is the text of the cell. */
    public String key() {
        return "ValueError." + name();
    }
}
