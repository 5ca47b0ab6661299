package org.hito.admin.invitation;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.platform.problem.InvalidData;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.jspecify.annotations.Nullable;

/**
 * The preview of an uploaded list of people. Nobody is invited yet.
 *
 * @param ready people who can be invited
 * @param wrong rows that must first be corrected in the file
 * @param known people who already have an account
 * @param left total rows, which were skipped
 * @param problems the errors of {@code wrong}, each message once
 * @param warnings every open question, and everything that was not used
 */
public record PeopleList(
        UUID id,
        String fileName,
        List<ListColumn> columns,
        List<ListedPerson> ready,
        List<ListedPerson> wrong,
        List<ListedPerson> known,
        List<SkippedTotalRow> left,
        List<ProblemGroup> problems,
        List<ImportWarning> warnings) {

    /**
     * @param examples the column's first values
     * @param column the field that it is mapped to; null if it is not used
     */
    public record ListColumn(
            String heading, List<String> examples, @Nullable PeopleColumn column) {}

    /**
     * A skipped total row.
     *
     * @param words the first text in the row
     */
    @Schema(name = "SumOfList")
    public record SkippedTotalRow(int line, String words) {}

    /**
     * @param line the spreadsheet's row number
     * @param seat the council seat that the person gets with the invitation
     */
    @Schema(name = "PersonOfList")
    public record ListedPerson(
            int line,
            String displayName,
            String email,
            Set<Role> roles,
            List<InvalidData.Error> errors,
            SeatsToFill.@Nullable VacantSeat seat) {}
}
