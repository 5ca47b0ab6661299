package org.hito.onboarding.past;

import org.hito.spreadsheet.table.Sheet;

/** What was decided about the doubtful rows of a workbook. */
public interface RowDecisions {

    boolean leavesOut(Sheet sheet, Sheet.Line line);

    /** The name under which a contributor in this sheet is recorded. */
    String contributor(Sheet sheet, String written);

    /** Whether the contributor also has a pledge in a list of the form, with which its dated pledges were already compared. */
    boolean isComparedWithForm(String contributor);
}
