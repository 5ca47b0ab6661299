package org.hito.creation.phase;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputChecks;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.initiative.schedule.PlanChanges;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The director sets another date for a milestone, and optionally moves the later ones with it. The earlier dates stay on record. */
@CommandRoute(
        name = ReplanMilestone.NAME,
        summary = "Change the planned date of a milestone, with reasons",
        page = "/initiatives/{id}/plan",
        operation = "initiative_plan",
        customPage = true)
public class ReplanMilestone implements InputCommand<Initiative, ReplanMilestoneRequest, None>, InlineEdit<Initiative> {

    static final String NAME = "plan";

    /** @param following whether later milestones move by the same working days */
    private record NewDate(Phase phase, LocalDate planned, boolean following) {}

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final PlannedDates plannedDates;
    private final MilestoneDateValidator dates;
    private final PlanChanges changes;
    private final InAppNotifications inAppNotifications;
    private final WorkingDays workingDays;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InputChecks checks;

    ReplanMilestone(
            InitiativeAccess access,
            Initiatives initiatives,
            PlannedDates plannedDates,
            MilestoneDateValidator dates,
            PlanChanges changes,
            InAppNotifications inAppNotifications,
            WorkingDays workingDays,
            CurrentUser currentUser,
            AuditLog auditLog,
            Clock clock,
            InputChecks checks) {
        this.access = access;
        this.initiatives = initiatives;
        this.plannedDates = plannedDates;
        this.dates = dates;
        this.changes = changes;
        this.inAppNotifications = inAppNotifications;
        this.workingDays = workingDays;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
        this.checks = checks;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    /** What the same input would move. It is validated like the change itself, but needs no reasons. */
    @Transactional(readOnly = true)
    public List<Move> preview(UUID id, ReplanMilestoneRequest input) {
        Initiative initiative = access.visible(id);
        permission(initiative).require();
        InputCheck check = checks.start(NAME, input);
        NewDate wanted = newDate(initiative, input, check);
        check.optionalGrounds(input.grounds());
        check.validate();
        return moves(initiative, wanted);
    }

    @Override
    public List<EditField> fields(Initiative initiative, Target posted) {
        List<EditField> fields = new ArrayList<>();
        initiative
                .milestones()
                .forEach(it -> fields.add(EditField.of(it.phase().name(), "Phase." + it.phase(), it.planned())));
        fields.add(EditField.choice("phase", "creation.plan.phase", null, "Phase"));
        fields.add(EditField.of("planned", "creation.plan.planned", null));
        fields.add(EditField.of("grounds", "creation.plan.grounds", null));
        return fields;
    }

    @Override
    public ChangeLog changes(Initiative initiative) {
        return ChangeLog.ofInitiative(
                initiative.id(), SharedAuditEvents.INITIATIVE_REPLANNED, SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK);
    }

    @Override
    public None execute(Initiative initiative, ReplanMilestoneRequest input, InputCheck check) {
        NewDate wanted = newDate(initiative, input, check);
        String grounds = check.grounds(input.grounds());
        check.validate();
        UUID id = initiative.id();
        for (Move move : initiatives.change(id, it -> move(it, wanted))) {
            applyMove(id, move);
            auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_REPLANNED)
                    .with("milestone", move.phase().milestone())
                    .changed("planned", move.from().toString(), move.to().toString())
                    .with("date", move.to().toString())
                    .with("grounds", grounds));
        }
        return None.NONE;
    }

    private NewDate newDate(Initiative initiative, ReplanMilestoneRequest input, InputCheck check) {
        Phase phase = check.choice("phase", input.phase(), Phase.values());
        LocalDate planned = check.anyDay("planned", input.planned());
        NewDate wanted = new NewDate(phase, planned, Boolean.TRUE.equals(input.following()));
        check.between(Set.of("phase", "planned"), () -> check(initiative, wanted));
        return wanted;
    }

    /** Postpones all open milestones by the length of a hold. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void afterHold(UUID id, Instant since) {
        int held = workingDays.between(since, clock.instant());
        plannedDates.postponeLaunch(initiatives.get(id), it -> workingDays.plus(it, held));
        List<Move> moves = initiatives.change(id, it -> {
            List<Move> open = MilestonePlan.of(it.milestones()).moved(held, workingDays);
            open.forEach(move -> it.replan(move.phase(), move.to()));
            return open;
        });
        for (Move move : moves) {
            applyMove(id, move);
            auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK)
                    .with("milestone", move.phase().milestone())
                    .changed("planned", move.from().toString(), move.to().toString())
                    .with("date", move.to().toString()));
        }
    }

    /** Records the change, and moves tasks, reminder and notifications to the new date. */
    private void applyMove(UUID id, Move move) {
        changes.store(id, move, currentUser.get().person(), clock.instant());
        plannedDates.reschedule(id, move.phase());
        inAppNotifications.withdraw(
                SharedAuditEvents.INITIATIVE_DELAYED,
                id,
                Map.of("milestone", move.phase().milestone()));
    }

    private List<Move> move(Initiative initiative, NewDate wanted) {
        List<Move> moves = moves(initiative, wanted);
        moves.forEach(it -> initiative.replan(it.phase(), it.to()));
        return moves;
    }

    /** Changes nothing: the page of a preview shows the plan as it is beside what would move. */
    private List<Move> moves(Initiative initiative, NewDate wanted) {
        checks.reject(NAME, check(initiative, wanted));
        // rejected even if nothing would change
        initiative.requirePlannable(wanted.phase());
        return MilestonePlan.of(initiative.milestones())
                .moved(wanted.phase(), wanted.planned(), wanted.following(), workingDays);
    }

    private List<FieldError> check(Initiative initiative, NewDate wanted) {
        if (initiative.milestone(wanted.phase()).status().approved()) {
            return List.of();
        }
        MilestonePlan plan = MilestonePlan.of(initiative.milestones());
        return dates.errors("planned", plan, wanted.phase(), wanted.planned(), wanted.following());
    }
}
