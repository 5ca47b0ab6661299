package org.hito.operation.year.planning;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Opens the planning of next year while this one runs. The plan takes effect on 1 January. */
@CommandRoute(
        name = "plan-next-year",
        summary = "Open the planning of next year, from 1 September",
        page = "/initiatives/{id}/years",
        status = HttpStatus.CREATED,
        errors = CommandRoute.Errors.ALL,
        back = "/initiatives/{id}/years",
        notice = "operation.ahead.opened")
public class PlanNextYear implements InputCommand<Initiative, PlanNextYear.YearToPlan, OperatingYear> {

    public record YearToPlan(@Nullable Integer year) {}

    static final String REMINDER = "operation.plan-ahead";

    private static final Month FIRST_MONTH = Month.SEPTEMBER;

    private final OperatingYearRepository years;
    private final BeginYear beginYear;
    private final TeamAccess team;
    private final InAppNotifications notifications;
    private final CommunityCalendar calendar;

    PlanNextYear(
            OperatingYearRepository years,
            BeginYear beginYear,
            TeamAccess team,
            InAppNotifications notifications,
            CommunityCalendar calendar) {
        this.years = years;
        this.beginYear = beginYear;
        this.team = team;
        this.notifications = notifications;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public Permission precondition(Initiative initiative) {
        return isPossible(initiative.id());
    }

    Permission isPossible(UUID initiative) {
        LocalDate today = calendar.today();
        List<OperatingYear> open = years.open(initiative);
        String next = String.valueOf(today.getYear() + 1);
        return Permission.granted()
                .unless(
                        open.stream().anyMatch(it -> !it.hasBegun(today)),
                        () -> StateConflict.harmless("problem.year-already-planned", next))
                .unless(
                        open.stream().noneMatch(it -> it.number() == today.getYear())
                                || open.stream().anyMatch(OperatingYear::closing),
                        () -> new StateConflict("problem.year-not-running", String.valueOf(today.getYear())))
                .unless(
                        today.getMonth().compareTo(FIRST_MONTH) < 0,
                        () -> new StateConflict("problem.year-planned-too-early", next));
    }

    @Override
    public OperatingYear execute(Initiative initiative, YearToPlan input, InputCheck check) {
        if (input.year() == null) {
            check.add(FieldError.of("year", "required"));
        }
        check.validate();
        int next = calendar.today().getYear() + 1;
        if (!Objects.equals(input.year(), next)) {
            throw new StateConflict("problem.year-not-next", String.valueOf(next));
        }
        // Waits for a decision that is closing the running year, and for a second click.
        years.open(initiative.id()).forEach(it -> years.lock(it.id()));
        isPossible(initiative.id()).require();
        beginYear.next(initiative.id());
        notifications.withdraw(REMINDER, initiative.id(), Map.of());
        return years.open(initiative.id()).get(0);
    }

    @Override
    public String location(OperatingYear year) {
        return "/api" + year.path();
    }

    @Override
    public Redirect redirect(Initiative initiative, OperatingYear year, Redirect standard) {
        return standard.to(year.path());
    }
}
