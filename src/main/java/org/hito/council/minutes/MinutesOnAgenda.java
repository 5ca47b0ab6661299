package org.hito.council.minutes;

import java.util.Optional;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Restricts draft minutes whose approval is on the agenda of a council session. The chair may no longer approve them
 * alone, and nobody may edit them during the vote.
 */
@Component
public class MinutesOnAgenda {

    private final MinutesApprovalTable approvalTable;
    private final DateFormatter dateFormatter;

    MinutesOnAgenda(MinutesApprovalTable approvalTable, DateFormatter dateFormatter) {
        this.approvalTable = approvalTable;
        this.dateFormatter = dateFormatter;
    }

    /** Whether the minutes are on the agenda of a session that has not reached them. */
    public boolean isAhead(Minutes minutes) {
        return ahead(minutes).isPresent();
    }

    /** Whether the person who chaired may approve the minutes alone. */
    public Permission approveAlonePermission(Minutes minutes) {
        return Permission.granted()
                .unless(
                        ahead(minutes),
                        it -> new StateConflict("problem.minutes-on-agenda", dateFormatter.day(it.planned())));
    }

    /** Whether the text may be changed. It may not while the body votes on it. */
    public Permission wording(Minutes minutes) {
        return Permission.granted()
                .unless(
                        ahead(minutes).filter(MinutesApprovalTable.ScheduledApproval::voting),
                        it -> new StateConflict("problem.minutes-voted-on"));
    }

    private Optional<MinutesApprovalTable.ScheduledApproval> ahead(Minutes minutes) {
        return minutes.status() == MinutesStatus.DRAFT
                ? approvalTable.scheduledApproval(minutes.id())
                : Optional.empty();
    }
}
