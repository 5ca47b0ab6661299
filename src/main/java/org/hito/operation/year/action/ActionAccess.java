package org.hito.operation.year.action;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.TeamRole;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Loads an action of an initiative's annual plan for a command, and decides who may report its progress. */
@Component
@LocksInitiative
public class ActionAccess implements SubjectLoader<PlannedAction> {

    private final VisibleYears years;
    private final YearActions actions;
    private final Initiatives initiatives;
    private final Team team;
    private final People people;
    private final TeamAccess teamAccess;
    private final OperatingYearRepository repository;

    ActionAccess(
            VisibleYears years,
            YearActions actions,
            Initiatives initiatives,
            Team team,
            People people,
            OperatingYearRepository repository,
            TeamAccess teamAccess) {
        this.years = years;
        this.actions = actions;
        this.initiatives = initiatives;
        this.team = team;
        this.people = people;
        this.repository = repository;
        this.teamAccess = teamAccess;
    }

    @Override
    public PlannedAction find(Target target) {
        int year = target.number("year", "problem.year-not-found");
        return find(target.id("problem.initiative-not-found"), year, target.id("action", "problem.action-not-found"));
    }

    /** The action, if the current user sees its year. */
    public PlannedAction find(UUID initiative, int number, UUID action) {
        OperatingYear operatingYear = years.of(initiative, number);
        return new PlannedAction(operatingYear, in(actions.of(operatingYear.id()), action));
    }

    @Override
    public String title(PlannedAction subject) {
        return subject.action().name();
    }

    @Override
    public String page(PlannedAction subject) {
        return "/initiatives/" + subject.year().initiative() + "/years/"
                + subject.year().number() + "/actions/" + subject.action().id();
    }

    /** The director and the professional report on the actions of an approved plan, while the initiative is active. */
    Permission permission(OperatingYear operatingYear) {
        UUID person = people.current().id();
        boolean works = team.of(operatingYear.initiative()).stream()
                .anyMatch(it -> it.person().equals(person) && it.role() != TeamRole.SECRETARY);
        Permission permission =
                Permission.granted().unless(!works, () -> new NotAllowed("problem.only-team-tells-actions"));
        return acceptsReports(operatingYear, permission);
    }

    /** The director and the professional change an approved plan, also before its year begins. */
    public Permission permissionToChange(OperatingYear year) {
        return teamAccess
                .permission(year.initiative())
                .unless(
                        year.status() != YearStatus.APPROVED,
                        () -> new StateConflict("problem.year-is." + year.status(), String.valueOf(year.number())));
    }

    /** Whether the year's actions accept reports from anybody now. */
    Permission acceptsReports(OperatingYear operatingYear) {
        return acceptsReports(operatingYear, Permission.granted());
    }

    private Permission acceptsReports(OperatingYear operatingYear, Permission permission) {
        return permission
                .unless(
                        !initiatives.status(operatingYear.initiative()).isActive(),
                        () -> new StateConflict(
                                "problem.initiative-is." + initiatives.status(operatingYear.initiative())))
                .unless(
                        operatingYear.status() != YearStatus.APPROVED,
                        () -> new StateConflict(
                                "problem.year-is." + operatingYear.status(), String.valueOf(operatingYear.number())))
                .unless(
                        repository.isAhead(operatingYear),
                        () -> new StateConflict("problem.year-not-begun", String.valueOf(operatingYear.number())));
    }

    public static YearAction in(List<YearAction> plan, UUID id) {
        return plan.stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.action-not-found"));
    }
}
