package org.hito.council.session.reminder;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.LastChanges;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.session.SessionAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.step.DailyReminderLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The chair or a secretary reminds the members whose vote is missing in a written vote. Neither the result nor the audit entry
 * says who was reminded, or how many.
 */
@CommandRoute(
        name = "remind-voters",
        summary = "Remind the members whose vote is missing in a written vote, at most once a day",
        page = "/rounds/{id}/remind",
        notice = "council.remind.sent",
        errors = CommandRoute.Errors.ALL)
public class RemindVoters implements ButtonCommand<RoundContext, None> {
    /** @param last the latest reminder about the round, or null */
    public record Offer(boolean available, LastChanges.@Nullable LastChange last) {}

    private final RoundAccess access;
    private final RoundContextLoader contexts;
    private final SessionAccess sessions;
    private final People people;
    private final TaskOperations tasks;
    private final DailyReminderLimit limit;
    private final InAppNotifications notifications;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;

    RemindVoters(
            RoundAccess access,
            RoundContextLoader contexts,
            SessionAccess sessions,
            People people,
            TaskOperations tasks,
            DailyReminderLimit limit,
            InAppNotifications notifications,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events) {
        this.access = access;
        this.contexts = contexts;
        this.sessions = sessions;
        this.people = people;
        this.tasks = tasks;
        this.limit = limit;
        this.notifications = notifications;
        this.auditLog = auditLog;
        this.events = events;
    }

    @Override
    public Permission permission(RoundContext context) {
        Round round = context.round();
        UUID person = context.reader().person();
        boolean officer = context.asChair().isGranted()
                || people.current().has(Role.SECRETARY)
                        && (access.organisesSessionOn(round.item(), person)
                                || sessions.canActAsSecretary(
                                        person, round.item().body()));
        return Permission.granted()
                .unless(!officer, () -> new NotAllowed("problem.officers-remind"))
                .unless(officer && context.reader().documentsHidden(round), () -> new NotAllowed("problem.recused"));
    }

    @Override
    public Permission precondition(RoundContext context) {
        return context.whileRunning()
                .unless(context.round().call().inSession(), () -> new StateConflict("problem.remind-in-session"))
                .and(limit.permission(reminders(context.round())))
                .unless(recipients(context).isEmpty(), () -> new StateConflict("problem.nobody-to-remind"));
    }

    /** What the page of the vote offers. Empty unless the user is an officer and a written vote is open. */
    public Optional<Offer> offer(UUID id) {
        Round round = access.visible(id);
        return Optional.of(round)
                .filter(it -> it.open() && !it.call().inSession())
                .map(contexts::context)
                .filter(it -> permission(it).isGranted())
                .map(it -> new Offer(
                        precondition(it).isGranted(),
                        limit.last(reminders(round)).orElse(null)));
    }

    @Override
    public None execute(RoundContext context) {
        Round round = context.round();
        String path = "/rounds/" + round.id();
        Set<UUID> recipients = recipients(context);
        notifications.withdraw(CouncilAuditEvents.VOTERS_REMINDED, null, Map.of("path", path));
        for (TaskRow task : tasks.open(round.item().id().toString())) {
            notifications.put(
                    round.roll().stream()
                            .filter(it -> it.seat().equals(task.seat()))
                            .flatMap(it -> it.representatives().stream())
                            .filter(recipients::contains)
                            .map(it -> Audience.key(Audience.NAMED, it))
                            .toList(),
                    CouncilAuditEvents.VOTERS_REMINDED,
                    Map.of("title", round.item().title(), "path", path, InAppNotifications.WHILE_OPEN, task.id()),
                    null);
        }
        auditLog.reminded(round);
        events.publishEvent(new VotersReminded(round.id(), round.item().id()));
        return None.NONE;
    }

    private Set<UUID> recipients(RoundContext context) {
        return people.all(context.round().rights().missingVoters()).values().stream()
                .filter(it -> it.enabled() && !it.id().equals(context.reader().person()))
                .map(PersonView::id)
                .collect(Collectors.toSet());
    }

    private static ChangeLog reminders(Round round) {
        Item item = round.item();
        return ChangeLog.of(
                        AuditStream.initiativeOrBody(item.initiative(), item.body()),
                        CouncilAuditEvents.VOTERS_REMINDED)
                .about(round.id());
    }
}
