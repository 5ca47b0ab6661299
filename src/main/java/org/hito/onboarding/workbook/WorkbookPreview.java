package org.hito.onboarding.workbook;

import java.util.List;
import java.util.UUID;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * What confirming an uploaded workbook would do.
 *
 * @param id of the upload
 * @param data the answers to the form {@code bring-in-initiative}; empty for an initiative that is already imported
 * @param faults nothing is imported while there is one
 * @param problems the faults, each message once
 * @param decisions the earlier decisions that the council will be asked to confirm
 * @param totals null while there are faults
 */
public record WorkbookPreview(
        UUID id,
        ObjectNode data,
        List<Fault> faults,
        List<ProblemGroup> problems,
        List<ImportWarning> warnings,
        List<String> decisions,
        @Nullable WorkbookTotals totals) {

    /**
     * @param row the spreadsheet's row number; 0 for the whole sheet
     * @param column its heading, or the expected heading
     * @param message how to fix it
     */
    public record Fault(String sheet, int row, String column, String message) {}
}
