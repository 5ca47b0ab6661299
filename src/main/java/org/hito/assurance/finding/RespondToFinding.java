package org.hito.assurance.finding;

import java.time.Clock;
import org.hito.assurance.finding.Finding.Action;
import org.hito.assurance.finding.Finding.Step;
import org.hito.platform.CurrentUser;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records a response to an auditor's finding: the assignee answers it, or the auditor closes it or sends it back. The
 * process model decides whose turn it is.
 */
@Component
public class RespondToFinding {

    private final FindingTable table;
    private final FindingAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    RespondToFinding(FindingTable table, FindingAuditWriter auditLog, CurrentUser currentUser, Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Finding finding, Action action, String text) {
        Step step = new Step(action, text.strip(), currentUser.person(), clock.instant());
        table.add(finding, step);
        auditLog.stepAdded(finding, step);
    }
}
