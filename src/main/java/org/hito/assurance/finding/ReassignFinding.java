package org.hito.assurance.finding;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.finding.Finding.Status;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

/** An auditor reassigns an unanswered finding, for example because the person who had to answer it has left. */
@CommandRoute(
        name = "hand-on-finding",
        summary = "Reassign an unanswered finding",
        page = "/findings/{id}/owner",
        operation = "finding_handOn",
        notice = "finding.handed-on")
public class ReassignFinding
        implements InputCommand<Finding, ReassignFinding.NewOwner, Finding>, SubjectLoader<Finding> {

    private static final String OWNER = "owner";
    private static final String ANSWER = "UserTask_AnswerFinding";

    /** @param due the default is the current due date or, if that has passed, that of a new finding */
    public record NewOwner(
            @Nullable String owner,
            @Schema(format = "date") @Nullable String due) {}

    private final Findings findings;
    private final FindingTable table;
    private final FindingAuditWriter auditLog;
    private final TaskOperations tasks;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final People people;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;

    ReassignFinding(
            Findings findings,
            FindingTable table,
            FindingAuditWriter auditLog,
            TaskOperations tasks,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            People people,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock) {
        this.findings = findings;
        this.table = table;
        this.auditLog = auditLog;
        this.tasks = tasks;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.people = people;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public Finding find(Target target) {
        return findings.find(target);
    }

    @Override
    public Finding lock(Target target) {
        table.lock(target.id("problem.finding-not-found"));
        return find(target);
    }

    @Override
    public String page(Finding finding) {
        return findings.page(finding);
    }

    @Override
    public Permission permission(Finding finding) {
        return people.permission(Role.AUDITOR)
                .unless(finding.status() == Status.CLOSED, () -> new StateConflict("problem.finding-closed"))
                .unless(finding.status() == Status.ANSWERED, () -> new StateConflict("problem.finding-answered"));
    }

    /** The possible new owners. */
    public List<PersonView> others(Finding finding) {
        return findings.possibleOwners().stream()
                .filter(it -> !it.id().equals(finding.owner()))
                .toList();
    }

    /** The default due date: the current one or, if that has passed, that of a new finding. */
    public LocalDate due(Finding finding) {
        return calendar.past(finding.due()) ? calendar.today().plusDays(WriteFinding.DAYS) : finding.due();
    }

    @Override
    public Finding execute(Finding finding, NewOwner input, InputCheck check) {
        Optional<PersonView> next = others(finding).stream()
                .filter(it -> it.id().toString().equals(input.owner))
                .findFirst();
        if (next.isEmpty()) {
            check.add(FieldError.of(OWNER, input.owner == null || input.owner.isEmpty() ? "required" : "option"));
        }
        LocalDate until = check.optionalDay("due", input.due);
        check.validate();
        return reassign(finding, next.orElseThrow().id(), until == null ? due(finding) : until);
    }

    private Finding reassign(Finding before, UUID owner, LocalDate due) {
        Instant now = clock.instant();
        table.reassign(before.id(), owner, due, currentUser.person(), now);
        Finding after = findings.get(before.id());
        auditLog.reassigned(after, now);
        notifyPreviousOwner(before, after);
        String key = before.id().toString();
        tasks.due(WriteFinding.PROCESS, key, calendar.endOf(due));
        tasks.openAt(WriteFinding.PROCESS, Set.of(ANSWER)).stream()
                .filter(it -> it.businessKey().equals(key))
                .forEach(it -> tasks.changeAudience(it, List.of(InAppNotifications.key(OWNER, owner))));
        return after;
    }

    private void notifyPreviousOwner(Finding before, Finding after) {
        boolean stillRead = after.involves(before.owner());
        inAppNotifications.put(
                List.of(InAppNotifications.key("person", before.owner())),
                "finding.handed-on",
                Map.of(
                        "title",
                        after.title(),
                        "name",
                        people.find(after.owner()).map(PersonView::displayName).orElse(""),
                        "path",
                        stillRead ? "/findings/" + after.id() : "/findings"),
                null);
        events.publishEvent(new FindingReassigned(after.id(), after.title(), before.owner(), after.owner(), stillRead));
    }
}
