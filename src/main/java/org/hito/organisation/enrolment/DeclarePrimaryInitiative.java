package org.hito.organisation.enrolment;

import java.time.Clock;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records the primary initiative of a firm that participates in two initiatives. */
@Component
public class DeclarePrimaryInitiative {

    private final EnrolmentTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final Clock clock;

    DeclarePrimaryInitiative(
            EnrolmentTable table,
            EnrolmentAuditWriter auditLog,
            Initiatives initiatives,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, UUID primary, String fit) {
        Enrolment enrolment = table.lock(id);
        initiatives.requireActive(enrolment.initiative());
        table.identified(id, primary, fit);
        var before = table.identity(enrolment.organisation()).orElse(null);
        table.identity(enrolment.organisation(), primary, currentUser.person(), clock.instant());
        auditLog.identified(enrolment, before, primary, fit);
    }
}
