package org.hito.onboarding.workbook;

import java.util.List;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import tools.jackson.databind.node.ObjectNode;

/**
 * What was read of the files that somebody brought.
 *
 * @param data answers to the form, right or wrong
 * @param faults all that is wrong, each with its place; nothing can be taken in before it is mended
 * @param unused sheets and columns that say nothing to the form
 * @param problems the faults, each message once
 * @param warnings every assumption, and everything that was not used
 */
public record ReadSheets(
        ObjectNode data,
        List<Fault> faults,
        List<String> unused,
        List<ProblemGroup> problems,
        List<ImportWarning> warnings) {

    /**
     * @param row as a spreadsheet counts; 0 where the whole sheet is meant
     * @param column its heading, or what it should be called
     * @param message how to mend it
     */
    public record Fault(String sheet, int row, String column, String message) {}
}
