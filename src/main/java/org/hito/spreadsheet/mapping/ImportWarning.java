package org.hito.spreadsheet.mapping;

import java.util.List;
import org.hito.platform.problem.ApiWarning;
import org.jspecify.annotations.Nullable;

/**
 * A warning from a spreadsheet import: an open question about the file, or a part of it that was not used.
 *
 * @param code a stable constant; more may be added
 * @param sheet its name, if the warning is about one sheet
 * @param columns their letters
 * @param rows their numbers, counted from 1. A question without any concerns all rows
 * @param question the key of an open question, for the request parameter {@code answer}. Its rows are invalid until then
 * @param options the possible answers
 */
public record ImportWarning(
        String code,
        String text,
        @Nullable String sheet,
        List<String> columns,
        List<Integer> rows,
        @Nullable String question,
        List<String> options) {

    /** Lets a warning about the request appear among those about the file. */
    public static ImportWarning from(ApiWarning warning) {
        return new ImportWarning(warning.code(), warning.text(), null, List.of(), List.of(), null, List.of());
    }
}
