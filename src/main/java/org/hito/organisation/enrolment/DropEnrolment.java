package org.hito.organisation.enrolment;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.InitiativeClosed;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentActor;
import org.hito.platform.StateMoved;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A request is taken back, a firm that takes part leaves, or both go with their initiative. */
@Component
public class DropEnrolment {

    private final EnrolmentTable table;
    private final Enrolments enrolments;
    private final EnrolmentTrail trail;
    private final Initiatives initiatives;
    private final Processes processes;
    private final CurrentActor currentActor;
    private final Clock clock;

    DropEnrolment(
            EnrolmentTable table,
            Enrolments enrolments,
            EnrolmentTrail trail,
            Initiatives initiatives,
            Processes processes,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.enrolments = enrolments;
        this.trail = trail;
        this.initiatives = initiatives;
        this.processes = processes;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Transactional
    public void execute(UUID id, String grounds) {
        enrolments.mustPropose(enrolments.visible(id).initiative());
        Enrolment enrolment = table.lock(id);
        if (!enrolment.living()) {
            throw new StateMoved("problem.enrolment-over");
        }
        initiatives.mustBeAtWork(enrolment.initiative());
        end(enrolment, currentActor.person(), grounds);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        dropAll(event.initiative());
    }

    /** The firm turned out to be another one that takes part or is proposed already. */
    void merged(Enrolment enrolment) {
        drop(table.lock(enrolment.id()), currentActor.person(), null);
    }

    private void dropAll(UUID initiative) {
        table.of(initiative).stream().filter(Enrolment::living).forEach(it -> end(table.lock(it.id()), null, null));
    }

    /** A firm does not stay bound to an initiative in which it does not take part. */
    private void end(Enrolment enrolment, @Nullable UUID by, @Nullable String grounds) {
        if (enrolment.open()) {
            drop(enrolment, by, grounds);
        } else {
            end(enrolment, EnrolmentStatus.LEFT, by, grounds);
        }
        table.forgetIdentity(enrolment.organisation(), enrolment.initiative());
    }

    private void drop(Enrolment enrolment, @Nullable UUID by, @Nullable String grounds) {
        end(enrolment, EnrolmentStatus.DROPPED, by, grounds);
        processes.tell(
                "actor.enrolment-dropped",
                RequestEnrolment.PROCESS,
                enrolment.id().toString(),
                Map.of());
    }

    private void end(Enrolment enrolment, EnrolmentStatus how, @Nullable UUID by, @Nullable String grounds) {
        Instant now = clock.instant();
        table.end(enrolment.id(), how, by, now, grounds);
        trail.ended(enrolment, how, by, now, grounds);
    }
}
