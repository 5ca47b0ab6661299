package org.hito.council.minutes.approval;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.AllowedVotes;
import org.hito.council.minutes.MinutesApprovalTable;
import org.springframework.stereotype.Component;

/** Limits a vote on minutes to approving, returning or abstaining. Minutes cannot be rejected or approved with conditions. */
@Component
class MinutesAllowedVotes implements AllowedVotes {

    private final MinutesApprovalTable approvalTable;

    MinutesAllowedVotes(MinutesApprovalTable approvalTable) {
        this.approvalTable = approvalTable;
    }

    @Override
    public boolean isPlain(UUID item) {
        return !approvalTable.among(List.of(item)).isEmpty();
    }
}
