package org.hito.operation.year.planning;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.council.rule.Outcome;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionsContinued;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reminds the director in November to plan ahead, and asks what the old year leaves for a plan that was made before it ended. */
@Component
public class YearEndReminders {

    private final OperatingYearRepository years;
    private final YearActions actions;
    private final ReadYear read;
    private final PlanNextYear planNextYear;
    private final Initiatives initiatives;
    private final DirectorTodos todos;
    private final InAppNotifications notifications;
    private final YearSubmissionTexts text;
    private final History history;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final JobItems items;

    YearEndReminders(
            OperatingYearRepository years,
            YearActions actions,
            ReadYear read,
            PlanNextYear planNextYear,
            Initiatives initiatives,
            DirectorTodos todos,
            InAppNotifications notifications,
            YearSubmissionTexts text,
            History history,
            AuditLog auditLog,
            CommunityCalendar calendar,
            JobItems items) {
        this.years = years;
        this.actions = actions;
        this.read = read;
        this.planNextYear = planNextYear;
        this.initiatives = initiatives;
        this.todos = todos;
        this.notifications = notifications;
        this.text = text;
        this.history = history;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.items = items;
    }

    @Scheduled(initialDelayString = "10m", fixedDelayString = "1h")
    public void remind() {
        LocalDate today = calendar.today();
        items.forEach(
                "year-end",
                years.openIn(today.getYear()),
                it -> new JobItem(it.id(), it.initiative()),
                it -> remind(years.get(it.id()), today));
    }

    private void remind(OperatingYear year, LocalDate today) {
        if (year.open() && initiatives.status(year.initiative()).isActive()) {
            remindToPlan(year, today);
            askAboutUnfinished(year);
        }
    }

    private void remindToPlan(OperatingYear year, LocalDate today) {
        if (today.getMonth() != Month.NOVEMBER
                || !planNextYear.isPossible(year.initiative()).isGranted()) {
            return;
        }

        String next = String.valueOf(year.number() + 1);
        if (history.of(
                        ChangeLog.ofInitiative(year.initiative(), OperationAuditEvents.PLANNING_REMINDED)
                                .about(next),
                        1)
                .isEmpty()) {
            notifications.put(
                    List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), year.initiative())),
                    PlanNextYear.REMINDER,
                    Map.of("year", next, "path", year.path()),
                    year.initiative());
            auditLog.record(
                    AuditEntry.of(AuditStream.initiative(year.initiative()), OperationAuditEvents.PLANNING_REMINDED)
                            .with("year", next));
        }
    }

    private void askAboutUnfinished(OperatingYear year) {
        years.before(year)
                .filter(it -> year.status() == YearStatus.APPROVED && overlap(it, year))
                .ifPresent(before -> {
                    List<YearAction> unfinished = actions.of(before.id()).stream()
                            .filter(it -> !it.done())
                            .toList();
                    Collection<UUID> continued = ActionsContinued.match(unfinished, actions.of(year.id()))
                            .predecessors()
                            .values();
                    String left = unfinished.stream()
                            .filter(it -> !continued.contains(it.id()))
                            .map(it -> "• " + it.name())
                            .collect(Collectors.joining("\n"));
                    if (!left.isEmpty()) {
                        raise("unfinished", before, year, left);
                    }
                    askAboutFinished(before, year);
                });
    }

    /** A plan that was made ahead may continue an action that was finished in the last weeks of the old year. */
    private void askAboutFinished(OperatingYear before, OperatingYear year) {
        List<YearAction> open =
                actions.of(year.id()).stream().filter(it -> !it.done()).toList();
        Set<UUID> repeated = ActionsContinued.match(
                        actions.of(before.id()).stream()
                                .filter(YearAction::done)
                                .toList(),
                        open)
                .predecessors()
                .keySet();
        // Each has its own to-do, because the last quarter may be reported weeks after the first was raised.
        open.stream()
                .filter(it -> repeated.contains(it.id()))
                .forEach(it -> todos.raise(
                        "finished " + it.id(), year.initiative(), title("finished", before, year), "• " + it.name()));
    }

    /** A plan that is written after the old year has closed starts with its remarks and weak factors, and needs no to-do. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void closed(OperatingYear year) {
        String findings = Stream.concat(
                        Stream.ofNullable(year.outcome() == Outcome.RETURNED ? year.remarks() : null),
                        read.factors(year).stream()
                                .filter(YearView.FactorRating::weak)
                                .map(it -> text.message(
                                        "operation.weak",
                                        text.message("operation.factor." + it.factor()),
                                        it.evidence())))
                .collect(Collectors.joining("\n"));
        years.open(year.initiative()).stream()
                .filter(it -> it.number() == year.number() + 1
                        && (it.goal() != null || it.approvedAt() != null)
                        && !findings.isEmpty())
                .forEach(it -> raise("findings", year, it, findings));
    }

    private void raise(String occasion, OperatingYear before, OperatingYear year, String details) {
        todos.raise(occasion + " " + year.id(), year.initiative(), title(occasion, before, year), details);
    }

    private String title(String occasion, OperatingYear before, OperatingYear year) {
        return text.message(
                "operation.todo." + occasion, String.valueOf(before.number()), String.valueOf(year.number()));
    }

    private static boolean overlap(OperatingYear before, OperatingYear year) {
        Instant closed = before.closedAt();
        return before.approvedAt() != null && (closed == null || closed.isAfter(year.begunAt()));
    }
}
