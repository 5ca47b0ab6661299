package org.hito.operation.year;

import java.util.List;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;

/** Loads the actions of a year's plan, and says who may report on them. */
@Component
public class ActionAccess implements SubjectLoader<PlannedAction> {

    private final VisibleYears years;
    private final YearActions actions;
    private final Initiatives initiatives;
    private final Team team;
    private final People people;

    ActionAccess(VisibleYears years, YearActions actions, Initiatives initiatives, Team team, People people) {
        this.years = years;
        this.actions = actions;
        this.initiatives = initiatives;
        this.team = team;
        this.people = people;
    }

    @Override
    public PlannedAction find(Target target) {
        int year = target.number("year", "problem.year-not-found");
        return find(target.id("problem.initiative-not-found"), year, target.id("action", "problem.action-not-found"));
    }

    /** The action, if the current user sees its year. */
    public PlannedAction find(UUID initiative, int number, UUID action) {
        Year year = years.of(initiative, number);
        return new PlannedAction(year, in(actions.of(year.id()), action));
    }

    @Override
    public String page(PlannedAction subject) {
        return "/initiatives/" + subject.year().initiative() + "/years/"
                + subject.year().number() + "/actions/" + subject.action().id();
    }

    /** The director and the professional report on the actions of an approved plan, while the initiative is at work. */
    Permission permission(Year year) {
        UUID person = people.current().id();
        boolean works = team.of(year.initiative()).stream()
                .anyMatch(it -> it.person().equals(person) && it.role() != TeamRole.SECRETARY);
        Permission permission =
                Permission.granted().unless(!works, () -> new NotAllowed("problem.only-team-tells-actions"));
        return goesOn(year, permission);
    }

    /** Whether the year's actions accept reports from anybody now. */
    Permission goesOn(Year year) {
        return goesOn(year, Permission.granted());
    }

    private Permission goesOn(Year year, Permission permission) {
        return permission
                .unless(
                        !initiatives.status(year.initiative()).atWork(),
                        () -> new StateMoved("problem.initiative-is." + initiatives.status(year.initiative())))
                .unless(
                        year.status() != YearStatus.APPROVED,
                        () -> new StateMoved("problem.year-is." + year.status(), String.valueOf(year.number())));
    }

    static YearAction in(List<YearAction> plan, UUID id) {
        return plan.stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.action-not-found"));
    }
}
