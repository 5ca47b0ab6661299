package org.hito.organisation.enrolment;

import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records the director's decision to admit a proposed firm to an initiative or to decline it. An admitted firm is added
 * to the participants, with its place in the value chain.
 */
@Component
public class DecideEnrolment {

    private final EnrolmentTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Organisations organisations;
    private final ParticipantRegister register;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    DecideEnrolment(
            EnrolmentTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            ParticipantRegister register,
            Initiatives initiatives,
            CurrentUser currentUser,
            ApplicationEventPublisher events,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.register = register;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.events = events;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void enrol(UUID id) {
        Enrolment enrolment = ready(id);
        table.lockFirm(enrolment.organisation());
        if (table.others(enrolment.organisation(), enrolment.initiative()).size() >= Eligibility.MOST_INITIATIVES) {
            throw new StateConflict("problem.enrolment-two", enrolment.firm());
        }
        register.enrol(
                enrolment.initiative(),
                organisations.known(enrolment.organisation()),
                Objects.requireNonNull(enrolment.chainLink()));
        end(enrolment, EnrolmentStatus.ENROLLED, null);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void decline(UUID id, String grounds) {
        Enrolment enrolment = ready(id);
        end(enrolment, EnrolmentStatus.DECLINED, grounds);
        table.forgetIdentity(enrolment.organisation(), enrolment.initiative());
    }

    private Enrolment ready(UUID id) {
        Enrolment enrolment = table.lock(id);
        if (!enrolment.open()) {
            throw new StateConflict("problem.enrolment-over");
        }
        initiatives.requireActive(enrolment.initiative());
        return enrolment;
    }

    private void end(Enrolment enrolment, EnrolmentStatus how, @Nullable String grounds) {
        Instant now = clock.instant();
        table.end(enrolment.id(), how, currentUser.person(), now, grounds);
        auditLog.ended(enrolment, how, currentUser.person(), now, grounds);
        events.publishEvent(new EnrolmentDecided(
                enrolment.id(),
                enrolment.initiative(),
                enrolment.firm(),
                enrolment.requestedBy(),
                how == EnrolmentStatus.ENROLLED,
                grounds));
    }
}
