package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The extra data shown with an editable table in a form: an assessment of each row, such as whether it is eligible, and the
 * result of a spreadsheet import.
 *
 * @param verdicts by row index; a row that is not assessed has none
 * @param report the result of the import in this request, if there was one
 */
public record GridView(Map<Integer, Verdict> verdicts, @Nullable ImportReport report) {

    /** @param tone {@code good}, {@code warm} or {@code bad} */
    public record Verdict(String label, String tone, List<String> reasons) {}

    /** @param pasted the text of a failed import, so that the user can correct it */
    public record ImportReport(boolean failed, List<String> messages, String pasted) {}

    public @Nullable Verdict verdict(int row) {
        return verdicts.get(row);
    }

    /** The number of rows with each verdict. */
    public Map<String, Long> totals() {
        return verdicts.values().stream()
                .collect(Collectors.groupingBy(Verdict::label, TreeMap::new, Collectors.counting()));
    }
}
