package org.hito.admin.invitation;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.platform.InvalidData;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.jspecify.annotations.Nullable;

/**
 * A list of people as it was understood; nobody is invited yet.
 *
 * @param ready who can be invited
 * @param wrong what has to be mended in the file first
 * @param known who has an account already
 * @param left lines that add up the others, which were not read
 * @param problems the errors of {@code wrong}, each message once
 * @param warnings every assumption, and everything that was not used
 */
public record PeopleList(
        UUID id,
        String fileName,
        List<ListColumn> columns,
        List<ListedPerson> ready,
        List<ListedPerson> wrong,
        List<ListedPerson> known,
        List<SumOfList> left,
        List<ProblemGroup> problems,
        List<ImportWarning> warnings) {

    /**
     * @param examples the first words that stand in it
     * @param column what it is taken for; null if it is not used
     */
    public record ListColumn(String heading, List<String> examples, @Nullable PeopleColumn column) {}

    /** @param words what stands first in the line */
    public record SumOfList(int line, String words) {}

    /**
     * @param line as a spreadsheet counts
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
