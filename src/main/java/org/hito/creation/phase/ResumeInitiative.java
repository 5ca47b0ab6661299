package org.hito.creation.phase;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.initiative.HoldOver;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeResumed;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Ends a hold, by the director or on the day that was set; open deadlines move by its length. */
@Component
public class ResumeInitiative {

    private final LifecycleTurn turn;
    private final Initiatives initiatives;
    private final Holds holds;
    private final ReplanMilestone replan;
    private final SuspendWork work;
    private final Trail trail;
    private final Clock clock;

    ResumeInitiative(
            LifecycleTurn turn,
            Initiatives initiatives,
            Holds holds,
            ReplanMilestone replan,
            SuspendWork work,
            Trail trail,
            Clock clock) {
        this.turn = turn;
        this.initiatives = initiatives;
        this.holds = holds;
        this.replan = replan;
        this.work = work;
        this.trail = trail;
        this.clock = clock;
    }

    @Transactional
    public void execute(UUID initiative, String grounds) {
        lift(turn.byDirector(initiative, ResumeInitiative::resumed), grounds);
        turn.move(initiative, "initiative.resumed");
    }

    /** Work goes on; where the day that was set has come, the hold ends first. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void resumeWork(UUID initiative) {
        endHold(initiative);
        work.lift(initiative);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(HoldOver event) {
        endHold(event.initiative());
    }

    private void endHold(UUID initiative) {
        if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
            lift(turn.change(initiative, ResumeInitiative::resumed), null);
        }
    }

    private static Initiative resumed(Initiative initiative) {
        initiative.resume();
        return initiative;
    }

    private void lift(Initiative resumed, @Nullable String grounds) {
        UUID initiative = resumed.id();
        Instant now = clock.instant();
        Instant since = holds.end(initiative, now).orElse(now);
        Duration heldFor = Duration.between(since, now);
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "initiative.resumed")
                .with("grounds", grounds)
                .with("heldForDays", heldFor.toDays())
                .with("resumedAt", now.toString()));
        if (resumed.status() == InitiativeStatus.IN_CREATION) {
            replan.afterHold(initiative, since);
        }
        turn.announce(new InitiativeResumed(initiative, heldFor));
    }
}
