package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.pending.LateTasks;
import org.hito.workflow.task.pending.LateTasks.Late;
import org.springframework.stereotype.Component;

/**
 * Reminds the assignee of an overdue task on the next working morning, and escalates if it stays overdue. Each mail is sent
 * once per due date.
 */
@Component
class OverdueTaskNotification implements NotificationKind {

    /**
     * Longer than the escalation delay plus any run of days off. Older tasks were already reported, or predate this
     * notification.
     */
    private static final Duration FARTHEST = Duration.ofDays(30);

    /** Working days before escalation, the same as for pending actions. */
    private static final int PATIENCE = 5;

    private static final String TOLD = "told";

    private enum Recipient {
        HOLDER,
        NEXT_UP
    }

    private final Outbox outbox;
    private final LateTasks tasks;
    private final RecipientResolver recipientResolver;
    private final People people;
    private final WorkingDays days;
    private final DailyMailSchedule dailyMailSchedule;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final Clock clock;

    OverdueTaskNotification(
            Outbox outbox,
            LateTasks tasks,
            RecipientResolver recipientResolver,
            People people,
            WorkingDays days,
            DailyMailSchedule dailyMailSchedule,
            CommunityCalendar calendar,
            DateFormatter dateFormatter,
            Clock clock) {
        this.outbox = outbox;
        this.tasks = tasks;
        this.recipientResolver = recipientResolver;
        this.people = people;
        this.days = days;
        this.dailyMailSchedule = dailyMailSchedule;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "TASK_LATE";
    }

    @Override
    public int order() {
        return 15;
    }

    @Override
    public long urgency(OutboxEvent outboxEvent) {
        return 1;
    }

    @Override
    public void remind() {
        Instant now = clock.instant();
        Instant begun = dailyMailSchedule.last(now);
        if (!calendar.dayOf(begun).equals(calendar.dayOf(now))) {
            return;
        }
        for (Late late : tasks.dueBetween(now.minus(FARTHEST), begun)) {
            put(late, Recipient.HOLDER);
            if (days.between(late.due(), now) > PATIENCE && late.initiative() != null) {
                put(late, Recipient.NEXT_UP);
            }
        }
    }

    private void put(Late late, Recipient recipient) {
        outbox.put(
                this,
                late.id(),
                Map.of(TOLD, recipient.name()),
                name() + " " + late.id() + " " + late.due() + " " + recipient);
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return tasks.find(outboxEvent.subject(), clock.instant())
                .map(late -> (Recipient.valueOf(outboxEvent.fact(TOLD)) == Recipient.HOLDER
                                ? reminder(late)
                                : escalation(late))
                        .with("task", tasks.name(late))
                        .with("about", tasks.about(late))
                        .with("due", dateFormatter.day(late.due())));
    }

    private NotificationContent reminder(Late late) {
        return NotificationContent.of(holders(late), "notification.task-late", "/tasks/" + late.id());
    }

    /** Escalates to the initiative's director, or to the administrators if the director's own task is overdue. */
    private NotificationContent escalation(Late late) {
        Set<UUID> directors = recipientResolver.of(List.of(TeamRole.DIRECTOR.modelName() + "@" + late.initiative()));
        boolean own = holders(late).stream().anyMatch(directors::contains);
        return NotificationContent.of(
                own || directors.isEmpty() ? administrators() : directors,
                "notification.task-left",
                "/initiatives/" + late.initiative());
    }

    private Set<UUID> holders(Late late) {
        return late.assignee() == null ? recipientResolver.of(late.audience()) : Set.of(late.assignee());
    }

    private Set<UUID> administrators() {
        return people.withRole(Role.ADMINISTRATOR).stream().map(PersonView::id).collect(Collectors.toSet());
    }
}
