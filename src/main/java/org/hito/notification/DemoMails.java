package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.identity.DemoProfile;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Creates a few sample mails in demo mode: about an open council vote, a decision and two tasks. The demo data produce
 * none themselves, because they are generated before the outbox accepts events.
 */
@Component
@Profile(DemoProfile.NAME)
class DemoMails {

    private static final int TASKS = 2;
    private static final Duration RECENT = Duration.ofDays(90);

    private final OutboxTable outbox;
    private final RoundOpenedNotification opened;
    private final RoundClosedNotification closed;
    private final TaskNotification task;
    private final People people;
    private final Team team;
    private final TaskOperations tasks;
    private final RoundList rounds;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;
    private final OutboxProcessor outboxProcessor;
    private final MailDispatcher mailDispatcher;
    private final Clock clock;

    DemoMails(
            OutboxTable outbox,
            RoundOpenedNotification opened,
            RoundClosedNotification closed,
            TaskNotification task,
            People people,
            Team team,
            TaskOperations tasks,
            RoundList rounds,
            CurrentUser currentUser,
            TransactionTemplate transaction,
            OutboxProcessor outboxProcessor,
            MailDispatcher mailDispatcher,
            Clock clock) {
        this.outbox = outbox;
        this.opened = opened;
        this.closed = closed;
        this.task = task;
        this.people = people;
        this.team = team;
        this.tasks = tasks;
        this.rounds = rounds;
        this.currentUser = currentUser;
        this.transaction = transaction;
        this.outboxProcessor = outboxProcessor;
        this.mailDispatcher = mailDispatcher;
        this.clock = clock;
    }

    /** Runs after the application's URL is logged, so that the mails do not delay it. */
    @EventListener
    void ready(ApplicationReadyEvent event) {
        if (outbox.isEmpty()) {
            people.withRole(Role.DIRECTOR).stream().findFirst().ifPresent(this::write);
        }
    }

    private void write(PersonView director) {
        List<OutboxEvent> occasions = sampleEvents(director);
        transaction.executeWithoutResult(status ->
                occasions.forEach(it -> outbox.add(UUID.randomUUID(), List.of(new Outbox.PendingEvent(it, null)))));
        outboxProcessor.processAll();
        mailDispatcher.sendDue();
    }

    private List<OutboxEvent> sampleEvents(PersonView director) {
        List<OutboxEvent> occasions = new ArrayList<>();
        currentUser.as(ActingUser.person(director.id()), () -> {
            newest(RoundStatus.OPEN).forEach(it -> occasions.add(of(opened, it, it.openedAt())));
            newest(RoundStatus.CLOSED).forEach(it -> {
                var end = it.end().at();
                occasions.add(of(closed, it, end == null ? it.openedAt() : end));
            });
            return occasions;
        });
        team.membershipsOf(director.id()).stream()
                .flatMap(it -> tasks.openIn(it.initiative()).stream())
                .filter(it -> it.seat() == null
                        && !it.held()
                        && it.created().isAfter(clock.instant().minus(RECENT)))
                .sorted(Comparator.comparing(TaskRow::created).reversed())
                .limit(TASKS)
                .forEach(it -> occasions.add(of(it)));
        return occasions;
    }

    private List<Round> newest(RoundStatus status) {
        return rounds.page(new RoundList.Filter(null, null, status), null, 1).items();
    }

    private static OutboxEvent of(NotificationKind kind, Round round, java.time.Instant at) {
        return new OutboxEvent(
                UUID.randomUUID(),
                kind.name(),
                round.id().toString(),
                Map.of("item", round.item().id().toString()),
                null,
                at);
    }

    private OutboxEvent of(TaskRow row) {
        TaskOpened event = new TaskOpened(
                row.id(),
                row.process(),
                row.processInstance(),
                row.element(),
                row.initiative(),
                null,
                List.of("director@" + row.initiative()));
        return new OutboxEvent(
                UUID.randomUUID(), task.name(), row.id(), TaskNotification.facts(event), null, row.created());
    }
}
