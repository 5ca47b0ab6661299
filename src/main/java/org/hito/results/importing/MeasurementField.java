package org.hito.results.importing;

import java.util.List;
import org.hito.spreadsheet.mapping.ImportField;

/**
 * The fields to which a column of an uploaded sheet of measurements can be mapped, apart from the values of one particular
 * indicator.
 */
enum MeasurementField {
    INDICATOR,
    /** A date or a period, or a part of one such as the year. */
    DAY,
    VALUE,
    SOURCE,
    FIRM,
    TAX_ID,
    UNIT,
    /** What divides a series, such as the department, or target and actual. */
    GROUP,
    /** The values for the period that the heading names. */
    PERIOD_VALUES;

    /** The columns of a table without headings. */
    static final List<MeasurementField> DEFAULT_ORDER = List.of(INDICATOR, DAY, VALUE, SOURCE, FIRM, TAX_ID);

    ImportField field() {
        ImportField field = ImportField.of(
                this, this == VALUE || this == PERIOD_VALUES ? ImportField.Type.NUMBER : ImportField.Type.TEXT);
        return this == DAY || this == GROUP || this == PERIOD_VALUES ? field.asRepeatable() : field;
    }
}
