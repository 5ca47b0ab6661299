package org.hito.finance.period;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.finance.FinanceAuditEvents;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;

/**
 * Closes the books of a past calendar year. From then on only the director may change that year's money entries, and must
 * give a reason.
 */
@CommandRoute(
        name = "close-financial-year",
        summary = "Close the money of a past year",
        page = "/initiatives/{id}/closed-years",
        operation = "closeFinancialYear",
        status = HttpStatus.CREATED,
        notice = "closed-year.closed",
        errors = CommandRoute.Errors.ALL,
        back = "/initiatives/{id}/funding")
@Irreversible("confirm.close-financial-year")
public class CloseYear implements InputCommand<Initiative, CloseYear.YearToClose, ClosedYear> {

    public record YearToClose(@Nullable Integer year) {}

    private static final int FIRST_YEAR = 1900;

    private final ClosedYears years;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final MessageSource messages;

    CloseYear(
            ClosedYears years,
            InitiativeAccess access,
            CommunityCalendar calendar,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock,
            MessageSource messages) {
        this.years = years;
        this.access = access;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.messages = messages;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    @Override
    public ClosedYear execute(Initiative initiative, YearToClose input, InputCheck check) {
        int year = Objects.requireNonNullElse(input.year(), 0);
        if (year < FIRST_YEAR || year >= calendar.today().getYear()) {
            check.add(new FieldError("year", "option", Map.of("kind", "past-year")));
        }
        check.validate();
        if (years.of(initiative.id()).stream().anyMatch(it -> it.year() == year)) {
            throw StateConflict.harmless("problem.year-already-closed", String.valueOf(year));
        }
        ClosedYear closed =
                new ClosedYear(UUID.randomUUID(), initiative.id(), year, currentUser.person(), clock.instant());
        years.add(closed);
        auditLog.record(ClosedYearRecords.TYPE.entry(FinanceAuditEvents.FINANCIAL_YEAR_CLOSED, closed));
        return closed;
    }

    @Override
    public Redirect redirect(Initiative initiative, ClosedYear closed, Redirect standard) {
        return standard.to(standard.path() + "?year=" + closed.year());
    }

    @Override
    public List<String> consequences(Initiative initiative, Target target) {
        Object[] values = {Objects.toString(target.parameter("year"), "")};
        return List.of(
                messages.getMessage("confirm.close-financial-year.year", values, LocaleContextHolder.getLocale()));
    }
}
