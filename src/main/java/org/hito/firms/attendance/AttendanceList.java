package org.hito.firms.attendance;

import java.util.List;
import java.util.UUID;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.jspecify.annotations.Nullable;

/**
 * The preview of importing a firm event's attendance list: what would be recorded for each firm, and which rows have
 * problems.
 *
 * @param id of the upload
 * @param firms each once, in the order of the file
 * @param problems the rows that are left out
 */
public record AttendanceList(UUID id, List<Attendee> firms, List<ProblemGroup> problems, List<ImportWarning> warnings) {

    public enum AttendanceChange {
        /** It is on the guest list, and is marked as present. */
        CHECK_IN,
        /** It is marked as absent, and the file replaces that mark. */
        REPLACE_ABSENCE,
        /** It is added to the guest list as unannounced. */
        ADD_GUEST,
        /** It is also added to the initiative, where the eligibility rules apply. */
        ADD_TO_INITIATIVE,
        /** It is also added to the register. */
        REGISTER,
        /** It is marked as present already. */
        NONE
    }

    /** @param name as the register has it, unless it is new */
    public record Attendee(int line, String name, @Nullable String taxId, AttendanceChange change) {}

    public long changes() {
        return firms.stream().filter(it -> it.change() != AttendanceChange.NONE).count();
    }
}
