package org.hito.workflow.task;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FormField;
import org.hito.form.GridView;
import org.hito.spreadsheet.upload.UploadedFile;
import tools.jackson.databind.JsonNode;

/**
 * Imports the rows of an editable table in a form (a list with the property {@code grid}) from a spreadsheet, and assesses
 * each. Each row is an organisation.
 */
public interface GridRows {

    /**
     * @param rows values by field key, as the page would submit them
     * @param warnings what was skipped or not understood
     */
    record Imported(List<Map<String, String>> rows, List<String> warnings) {}

    /** Reads a spreadsheet or pasted cells, skipping organisations that are among the existing rows. */
    Imported read(FormField list, JsonNode existing, UploadedFile file);

    /** The verdicts by row index. The rows are not validated yet, and nothing is stored. */
    Map<Integer, GridView.Verdict> verdicts(UUID initiative, FormField list, JsonNode rows);
}
