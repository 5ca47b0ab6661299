package org.hito.operation.year;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.identity.People;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.operation.plan.ActionMove;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.WorkingDays;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Between two reports director and professional say how an action is doing; a delay moves what waits for it. */
@Component
public class TellAction {

    /**
     * @param note null leaves what was said before
     * @param end another last day, or null
     * @param following whether what waits for the action moves as well
     */
    public record Told(int progress, @Nullable String note, @Nullable LocalDate end, boolean following) {}

    private final VisibleYears visible;
    private final Years years;
    private final YearActions actions;
    private final ActionStart start;
    private final WaitingActions waiting;
    private final Initiatives initiatives;
    private final Team team;
    private final People people;
    private final WorkingDays calendar;
    private final CommunityCalendar today;
    private final Trail trail;

    TellAction(
            VisibleYears visible,
            Years years,
            YearActions actions,
            ActionStart start,
            WaitingActions waiting,
            Initiatives initiatives,
            Team team,
            People people,
            WorkingDays calendar,
            CommunityCalendar today,
            Trail trail) {
        this.visible = visible;
        this.years = years;
        this.actions = actions;
        this.start = start;
        this.waiting = waiting;
        this.initiatives = initiatives;
        this.team = team;
        this.people = people;
        this.calendar = calendar;
        this.today = today;
        this.trail = trail;
    }

    public Permission permission(Year year) {
        UUID person = people.current().id();
        boolean works = team.of(year.initiative()).stream()
                .anyMatch(it -> it.person().equals(person) && it.role() != TeamRole.SECRETARY);
        Permission permission = Permission.granted().unless(!works, () -> new NotAllowed("problem.only-team-tells-actions"));
        return goesOn(year, permission);
    }

    /** Whether anybody says anything of its actions now. */
    Permission goesOn(Year year) {
        return goesOn(year, Permission.granted());
    }

    private Permission goesOn(Year year, Permission permission) {
        return permission.unless(
                        !initiatives.status(year.initiative()).atWork(),
                        () -> new StateMoved("problem.initiative-is." + initiatives.status(year.initiative())))
                .unless(
                        year.status() != YearStatus.APPROVED,
                        () -> new StateMoved("problem.year-is." + year.status(), String.valueOf(year.number())));
    }

    /** The action, for whoever sees its year. */
    public YearAction seen(UUID initiative, int number, UUID id) {
        return in(actions.of(visible.of(initiative, number).id()), id);
    }

    /** The same for whoever may say something about it. */
    public YearAction action(UUID initiative, int number, UUID id) {
        Year year = visible.of(initiative, number);
        YearAction action = in(actions.of(year.id()), id);
        permission(year).require();
        return action;
    }

    /** What another last day would move; nothing changes. */
    public List<ActionMove> preview(UUID initiative, int number, UUID id, Told told) {
        YearAction action = action(initiative, number, id);
        return moves(actions.of(visible.of(initiative, number).id()), action, told);
    }

    @Transactional
    public void execute(UUID initiative, int number, UUID id, Told told) {
        action(initiative, number, id);
        Year year = years.change(visible.of(initiative, number).id(), Year::underWay);
        List<YearAction> plan = actions.of(year.id());
        for (ActionMove move : moves(plan, in(plan, id), told)) {
            actions.change(move.after());
            trail.record(YearTrail.of(year, "operation.action-moved")
                    .with("action", move.after().name())
                    .changed(
                            "end",
                            move.before().end().toString(),
                            move.after().end().toString())
                    .with("date", move.after().end().toString()));
        }
        keep(year, id, told.progress(), told.note(), "operation.action-told");
    }

    /** What the owner of an action says without an account. */
    @Transactional(propagation = Propagation.MANDATORY)
    void byOwner(Year seen, YearAction action, int progress, @Nullable String note) {
        keep(years.change(seen.id(), Year::underWay), action.id(), progress, note, "operation.action-told-by-owner");
    }

    private void keep(Year year, UUID id, int progress, @Nullable String note, String event) {
        YearAction action = in(actions.of(year.id()), id);
        start.told(year, action, progress);
        actions.change(action.progressed(progress, note).begunBy(today.today()));
        trail.record(YearTrail.of(year, event)
                .with("action", action.name())
                .with("owner", action.owner())
                .with("progress", String.valueOf(progress))
                .with("note", note));
        waiting.begun(year, action.ahead() && progress > 0 ? List.of(id) : List.of());
    }

    private List<ActionMove> moves(List<YearAction> plan, YearAction action, Told told) {
        return told.end() == null ? List.of() : ActionMove.of(plan, action, told.end(), told.following(), calendar);
    }

    private static YearAction in(List<YearAction> plan, UUID id) {
        return plan.stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.action-not-found"));
    }
}
