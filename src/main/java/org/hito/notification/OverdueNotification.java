package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.EndingTerms;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.signing.UnsignedMinutes;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.TeamRole;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.deadline.Deadline;
import org.hito.workflow.deadline.Deadlines;
import org.springframework.stereotype.Component;

/**
 * Reminds people of overdue pledges, late plan actions and unsigned minutes: when each becomes late, and then weekly. The end of a council
 * member's term is announced once. By default all of them go into the daily mail.
 */
@Component
class OverdueNotification implements NotificationKind {

    static final String NAME = "OVERDUE";

    private static final List<String> DEADLINES = List.of("PLEDGE", "ACTION");
    private static final String MINUTES = "MINUTES";
    private static final String TERM = "TERM";
    private static final String TYPE = "type";
    private static final String DUE = "due";
    private static final int TERM_NOTICE_DAYS = 30;

    private final Outbox outbox;
    private final Deadlines deadlines;
    private final UnsignedMinutes unsignedMinutes;
    private final MinutesList minutes;
    private final EndingTerms terms;
    private final RecipientResolver recipients;
    private final People people;
    private final DateFormatter dates;
    private final Clock clock;
    private volatile Instant checkedHour = Instant.EPOCH;

    OverdueNotification(
            Outbox outbox,
            Deadlines deadlines,
            UnsignedMinutes unsignedMinutes,
            MinutesList minutes,
            EndingTerms terms,
            RecipientResolver recipients,
            People people,
            DateFormatter dates,
            Clock clock) {
        this.outbox = outbox;
        this.deadlines = deadlines;
        this.unsignedMinutes = unsignedMinutes;
        this.minutes = minutes;
        this.terms = terms;
        this.recipients = recipients;
        this.people = people;
        this.dates = dates;
        this.clock = clock;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int order() {
        return 75;
    }

    @Override
    public long urgency(OutboxEvent event) {
        return Math.max(0, daysLate(LocalDate.parse(event.fact(DUE))));
    }

    /** Records become late by the day, so once an hour is enough. */
    @Override
    public void remind() {
        Instant hour = clock.instant().truncatedTo(ChronoUnit.HOURS);
        if (hour.equals(checkedHour)) {
            return;
        }
        checkedHour = hour;
        DEADLINES.forEach(kind -> deadlines.missed(kind, null).forEach(it -> putWeekly(kind, it.id(), it.day())));
        unsignedMinutes.late().forEach(it -> putWeekly(MINUTES, it.id(), it.due()));
        LocalDate announced = dates.today().plusDays(TERM_NOTICE_DAYS);
        terms.between(dates.today(), announced).forEach(it -> put(TERM, it.seat(), it.ends(), 0));
    }

    private void putWeekly(String type, UUID id, LocalDate due) {
        put(type, id, due, (daysLate(due) - 1) / 7);
    }

    private void put(String type, UUID id, LocalDate due, long week) {
        outbox.putForEveryone(
                this, id.toString(), Map.of(TYPE, type, DUE, due.toString()), NAME + " " + id + " " + due + " " + week);
    }

    private long daysLate(LocalDate due) {
        return ChronoUnit.DAYS.between(due, dates.today());
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent event) {
        UUID id = UUID.fromString(event.subject());
        LocalDate due = LocalDate.parse(event.fact(DUE));
        String type = event.fact(TYPE);
        Optional<NotificationContent> content = switch (type) {
            case MINUTES ->
                minutes.find(id)
                        .filter(it -> it.status() != MinutesStatus.SIGNED)
                        .map(OverdueNotification::unsigned);
            case TERM ->
                terms.between(due, due).stream()
                        .filter(it -> it.seat().equals(id))
                        .findFirst()
                        .map(this::ending);
            default ->
                deadlines.missed(type, id).stream()
                        .filter(it -> it.day().equals(due))
                        .findFirst()
                        .map(this::missed);
        };
        return content.map(it -> it.with(DUE, dates.day(due)));
    }

    private NotificationContent missed(Deadline deadline) {
        List<String> owners = Stream.of(TeamRole.DIRECTOR, TeamRole.PROFESSIONAL)
                .map(it -> it.modelName() + "@" + deadline.initiative())
                .toList();
        return NotificationContent.of(recipients.of(owners), "notification.overdue." + deadline.kind(), deadline.path())
                .with("name", deadline.title())
                .with("initiative", deadline.initiativeName());
    }

    private static NotificationContent unsigned(Minutes late) {
        NotificationContent awaited = MinutesNotification.content(late);
        return new NotificationContent(
                awaited.readers(), "notification.overdue." + MINUTES, awaited.facts(), awaited.path(), null);
    }

    private NotificationContent ending(EndingTerms.Term term) {
        Set<UUID> readers = new HashSet<>(recipients.of(List.of("chair@" + term.body())));
        people.withRole(Role.ADMINISTRATOR).forEach(it -> readers.add(it.id()));
        return NotificationContent.of(readers, "notification.overdue." + TERM, "/bodies/" + term.body())
                .with("name", term.institution())
                .with("body", term.bodyName());
    }
}
