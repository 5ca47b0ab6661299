package org.hito.finance.period;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.finance.FinanceAuditEvents;
import org.hito.identity.People;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Rejects a change to the money of a closed financial year, unless the director makes it and gives a reason. Commands that
 * record, correct or annul a pledge, receipt, payment or expense call it first. It publishes {@link MoneyChanged}.
 */
@Component
public class ClosedYearGuard {

    /** The optional field of the money forms that takes the reasons for changing a closed year. */
    public static final String GROUNDS = "grounds";

    private final ClosedYears years;
    private final Team team;
    private final People people;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;

    ClosedYearGuard(ClosedYears years, Team team, People people, AuditLog auditLog, ApplicationEventPublisher events) {
        this.years = years;
        this.team = team;
        this.people = people;
        this.auditLog = auditLog;
        this.events = events;
    }

    /** Leaves the field for the reasons out, unless a year is closed. The page then shows it to the director, for a date in that year. */
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, UUID initiative) {
        List<ClosedYear> closed = years.of(initiative);
        if (closed.isEmpty()) {
            return form.withSchema(form.schema().without(GROUNDS));
        }
        List<Integer> changeable = permission(closed).isGranted()
                ? closed.stream().map(ClosedYear::year).toList()
                : List.of();
        return form.withSchema(form.schema().showingInYears(GROUNDS, changeable));
    }

    /**
     * Refuses a change to a closed year, unless the director makes it and gives reasons.
     *
     * @param days the dates that the change affects, before and after it
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void announce(UUID initiative, @Nullable String grounds, LocalDate... days) {
        requireReason(initiative, grounds, days);
        events.publishEvent(new MoneyChanged(initiative, Collections.min(List.of(days))));
    }

    /** The same for a change that moves no money. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void requireReason(UUID initiative, @Nullable String grounds, LocalDate... days) {
        List<ClosedYear> closed = affected(initiative, days);
        permission(closed).require();
        closed.forEach(it -> changeClosed(it, grounds));
    }

    /** Whether one of the days is in a closed year. */
    public boolean isClosed(UUID initiative, LocalDate... days) {
        return !affected(initiative, days).isEmpty();
    }

    /** The same for a change without a field for reasons, such as a task's form. Nobody makes it while the year is closed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void requireOpen(UUID initiative, LocalDate... days) {
        List<ClosedYear> closed = affected(initiative, days);
        if (!closed.isEmpty()) {
            throw new StateConflict(
                    "problem.year-closed-reopen", String.valueOf(closed.get(0).year()));
        }
        events.publishEvent(new MoneyChanged(initiative, Collections.min(List.of(days))));
    }

    /** Whether the current user may change the money of these days, given a reason. */
    public Permission permission(UUID initiative, LocalDate... days) {
        return permission(affected(initiative, days));
    }

    private Permission permission(List<ClosedYear> closed) {
        return Permission.granted()
                .unless(
                        closed.stream()
                                .findFirst()
                                .filter(it -> !team.holds(
                                        it.initiative(), people.current().id(), TeamRole.DIRECTOR)),
                        it -> new StateConflict("problem.year-closed", String.valueOf(it.year())));
    }

    private List<ClosedYear> affected(UUID initiative, LocalDate... days) {
        return years.of(initiative).stream()
                .filter(closed -> Stream.of(days).anyMatch(it -> it.getYear() == closed.year()))
                .toList();
    }

    private void changeClosed(ClosedYear closed, @Nullable String grounds) {
        String year = String.valueOf(closed.year());

        if (grounds == null || grounds.isBlank()) {
            throw StateConflict.harmless("problem.year-closed-grounds", year);
        }
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(closed.initiative()), FinanceAuditEvents.CLOSED_YEAR_CHANGED)
                        .with("year", closed.year())
                        .with("grounds", grounds.strip()));
    }
}
