package org.hito.spreadsheet.mapping;

import java.util.List;
import org.hito.platform.ApiWarning;
import org.jspecify.annotations.Nullable;

/**
 * A warning from a spreadsheet import: an assumption that was made about the file, or a part of it that was not used.
 *
 * @param code a stable constant; more may be added
 * @param sheet its name, if the warning is about one sheet
 * @param columns their letters
 * @param rows their numbers, counted from 1
 * @param question the key under which a client can replace the assumption, in the request parameter {@code answer}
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
