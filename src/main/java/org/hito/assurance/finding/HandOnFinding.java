package org.hito.assurance.finding;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.finding.Finding.Status;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** An auditor gives a finding that waits for an answer to somebody else: people leave before they have answered. */
@Component
public class HandOnFinding {

    private static final String OWNER = "owner";
    private static final String ANSWER = "UserTask_AnswerFinding";

    private final Findings findings;
    private final FindingTable table;
    private final FindingTrail trail;
    private final InboxTasks tasks;
    private final Notices notices;
    private final ApplicationEventPublisher events;
    private final FormSubmission submission;
    private final People people;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;

    HandOnFinding(
            Findings findings,
            FindingTable table,
            FindingTrail trail,
            InboxTasks tasks,
            Notices notices,
            ApplicationEventPublisher events,
            FormSubmission submission,
            People people,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock) {
        this.findings = findings;
        this.table = table;
        this.trail = trail;
        this.tasks = tasks;
        this.notices = notices;
        this.events = events;
        this.submission = submission;
        this.people = people;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
    }

    public Permission permission(Finding finding) {
        return Permission.granted()
                .unless(
                        !people.current().has(Role.AUDITOR),
                        () -> new NotAllowed("problem.role-needed." + Role.AUDITOR.name()))
                .unless(finding.status() == Status.CLOSED, () -> new StateMoved("problem.finding-closed"))
                .unless(finding.status() == Status.ANSWERED, () -> new StateMoved("problem.finding-answered"));
    }

    /** Whom it can be given to. */
    public List<PersonView> others(Finding finding) {
        return findings.answering().stream()
                .filter(it -> !it.id().equals(finding.owner()))
                .toList();
    }

    /** The day that is left to whoever gets it; where that is over, as many days as for a new one. */
    public LocalDate due(Finding finding) {
        return calendar.past(finding.due()) ? calendar.today().plusDays(WriteFinding.DAYS) : finding.due();
    }

    /** @param due until when it is answered, or null for {@link #due(Finding)} */
    @Transactional
    public Finding execute(UUID id, @Nullable String owner, @Nullable String due) {
        table.lock(id);
        Finding before = findings.get(id);
        permission(before).require();
        Act act = submission.act("hand-on-finding", null);
        PersonView next = others(before).stream()
                .filter(it -> it.id().toString().equals(owner))
                .findFirst()
                .orElse(null);
        act.between(
                Set.of(),
                () -> next == null
                        ? List.of(FieldError.of(OWNER, owner == null || owner.isEmpty() ? "required" : "option"))
                        : List.of());
        LocalDate until = act.dayIfAny("due", due, calendar);
        act.refuseIfInvalid();
        return given(before, Objects.requireNonNull(next).id(), until == null ? due(before) : until);
    }

    private Finding given(Finding before, UUID owner, LocalDate due) {
        Instant now = clock.instant();
        table.handedOn(before.id(), owner, due, currentActor.person(), now);
        Finding after = findings.get(before.id());
        trail.handedOn(after, now);
        tell(before, after);
        String key = before.id().toString();
        tasks.due(WriteFinding.PROCESS, key, calendar.endOf(due));
        tasks.openAt(WriteFinding.PROCESS, Set.of(ANSWER)).stream()
                .filter(it -> it.businessKey().equals(key))
                .forEach(it -> tasks.address(it, List.of(Notices.key(OWNER, owner))));
        return after;
    }

    /** Whoever had it until now would look for it among their tasks. */
    private void tell(Finding before, Finding after) {
        boolean stillRead = after.isOf(before.owner());
        notices.put(
                List.of(Notices.key("person", before.owner())),
                "finding.handed-on",
                Map.of(
                        "title",
                        after.title(),
                        "name",
                        people.find(after.owner()).map(PersonView::displayName).orElse(""),
                        "path",
                        stillRead ? "/findings/" + after.id() : "/findings"),
                null);
        events.publishEvent(new FindingHandedOn(after.id(), after.title(), before.owner(), after.owner(), stillRead));
    }
}
