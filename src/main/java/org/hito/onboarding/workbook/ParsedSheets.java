package org.hito.onboarding.workbook;

import java.util.List;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of reading an uploaded workbook into the form that imports an initiative: the answers, errors and
 * warnings.
 *
 * @param data the answers to the form, valid or not
 * @param faults all errors with their locations; nothing is imported until they are fixed
 * @param problems the faults, each message once
 * @param warnings every assumption, and everything that was not used
 */
public record ParsedSheets(
        ObjectNode data, List<Fault> faults, List<ProblemGroup> problems, List<ImportWarning> warnings) {

    /**
     * @param row the spreadsheet's row number; 0 for the whole sheet
     * @param column its heading, or the expected heading
     * @param message how to fix it
     */
    public record Fault(String sheet, int row, String column, String message) {}
}
