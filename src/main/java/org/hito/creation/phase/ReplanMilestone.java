package org.hito.creation.phase;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.MilestonePlan;
import org.hito.initiative.MilestonePlan.Move;
import org.hito.initiative.Phase;
import org.hito.initiative.PlanChanges;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentActor;
import org.hito.platform.WorkingDays;
import org.hito.workflow.task.FormSubmission;
import org.hito.workflow.task.Notices;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The director sets another date for a milestone, and for those behind it if they are to follow; the dates before stay on record. */
@Component
public class ReplanMilestone {

    /** @param following whether later milestones move by the same working days */
    public record NewDate(Phase phase, LocalDate planned, boolean following) {}

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final PlannedDates plannedDates;
    private final DatesOfMilestones dates;
    private final PlanChanges changes;
    private final FormSubmission submission;
    private final Notices notices;
    private final WorkingDays calendar;
    private final CurrentActor currentActor;
    private final Trail trail;
    private final Clock clock;

    ReplanMilestone(
            InitiativeAccess access,
            Initiatives initiatives,
            PlannedDates plannedDates,
            DatesOfMilestones dates,
            PlanChanges changes,
            FormSubmission submission,
            Notices notices,
            WorkingDays calendar,
            CurrentActor currentActor,
            Trail trail,
            Clock clock) {
        this.access = access;
        this.initiatives = initiatives;
        this.plannedDates = plannedDates;
        this.dates = dates;
        this.changes = changes;
        this.submission = submission;
        this.notices = notices;
        this.calendar = calendar;
        this.currentActor = currentActor;
        this.trail = trail;
        this.clock = clock;
    }

    /** What stands against this date. */
    public List<FieldError> check(UUID id, NewDate wanted) {
        return check(initiatives.get(id), wanted);
    }

    /** What would move; refused just as the change would be. */
    @Transactional(readOnly = true)
    public List<Move> preview(UUID id, NewDate wanted) {
        access.as(id, TeamRole.DIRECTOR);
        return moves(initiatives.get(id), wanted);
    }

    @Transactional
    public void execute(UUID id, NewDate wanted, String grounds) {
        access.as(id, TeamRole.DIRECTOR);
        for (Move move : initiatives.change(id, it -> move(it, wanted))) {
            follow(id, move);
            trail.record(TrailEntry.of(AuditStream.initiative(id), "initiative.replanned")
                    .with("milestone", move.phase().milestone())
                    .changed("planned", move.from().toString(), move.to().toString())
                    .with("date", move.to().toString())
                    .with("grounds", grounds));
        }
    }

    /** A hold gives all open milestones their time back. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void afterHold(UUID id, Instant since) {
        int held = calendar.between(since, clock.instant());
        List<Move> moves = initiatives.change(id, it -> {
            List<Move> open = MilestonePlan.of(it.milestones()).moved(held, calendar);
            open.forEach(move -> it.replan(move.phase(), move.to()));
            return open;
        });
        for (Move move : moves) {
            follow(id, move);
            trail.record(TrailEntry.of(AuditStream.initiative(id), "initiative.given-time-back")
                    .with("milestone", move.phase().milestone())
                    .changed("planned", move.from().toString(), move.to().toString())
                    .with("date", move.to().toString()));
        }
    }

    /** Tasks, reminder and notices go by the new date from now on. */
    private void follow(UUID id, Move move) {
        changes.keep(id, move, currentActor.get().person(), clock.instant());
        plannedDates.follow(id, move.phase(), move.to());
        notices.withdraw(NotifyDelay.EVENT, id, Map.of("milestone", move.phase().milestone()));
    }

    private List<Move> move(Initiative initiative, NewDate wanted) {
        List<Move> moves = moves(initiative, wanted);
        moves.forEach(it -> initiative.replan(it.phase(), it.to()));
        return moves;
    }

    /** Changes nothing: the page of a preview shows the plan as it is beside what would move. */
    private List<Move> moves(Initiative initiative, NewDate wanted) {
        submission.refuse("plan", check(initiative, wanted));
        // refused also if nothing would change
        initiative.mustBePlannable(wanted.phase());
        return MilestonePlan.of(initiative.milestones())
                .moved(wanted.phase(), wanted.planned(), wanted.following(), calendar);
    }

    private List<FieldError> check(Initiative initiative, NewDate wanted) {
        if (initiative.milestone(wanted.phase()).status().approved()) {
            return List.of();
        }
        MilestonePlan plan = MilestonePlan.of(initiative.milestones());
        return dates.refusals("planned", plan, wanted.phase(), wanted.planned(), wanted.following());
    }
}
