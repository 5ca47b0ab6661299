package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.agenda.RoundDeadlineFinder;
import org.hito.council.round.Round;
import org.hito.council.session.reminder.VotersReminded;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Reminds council members who have not voted that a vote closes soon. It is sent once per deadline, in the morning, the
 * configured number of working days before it, and whenever an officer reminds them.
 */
@Component
class RoundClosingNotification implements NotificationKind {

    /** Longer than any run of days off. */
    private static final Duration FARTHEST = Duration.ofDays(30);

    private final Outbox outbox;
    private final RoundNotificationContent rounds;
    private final RoundDeadlineFinder roundDeadlineFinder;
    private final WorkingDays days;
    private final DailyMailSchedule dailyMailSchedule;
    private final NotificationSettings settings;
    private final CommunityCalendar calendar;
    private final Clock clock;

    RoundClosingNotification(
            Outbox outbox,
            RoundNotificationContent rounds,
            RoundDeadlineFinder roundDeadlineFinder,
            WorkingDays days,
            DailyMailSchedule dailyMailSchedule,
            NotificationSettings settings,
            CommunityCalendar calendar,
            Clock clock) {
        this.outbox = outbox;
        this.rounds = rounds;
        this.roundDeadlineFinder = roundDeadlineFinder;
        this.days = days;
        this.dailyMailSchedule = dailyMailSchedule;
        this.settings = settings;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "ROUND_CLOSING";
    }

    @Override
    public int order() {
        return 30;
    }

    /** Running this again, or on another instance, creates no duplicates. */
    @Override
    public void remind() {
        Instant now = clock.instant();
        Instant morningOfToday = dailyMailSchedule.last(now);
        LocalDate today = calendar.dayOf(now);
        if (!calendar.dayOf(morningOfToday).equals(today)) {
            return;
        }
        roundDeadlineFinder.between(now, now.plus(FARTHEST)).stream()
                .filter(it -> days.between(now, it.deadline()) <= settings.closingDays()
                        && calendar.dayOf(it.openedAt()).isBefore(today)
                        && rounds.atWork(it))
                .forEach(this::put);
    }

    @EventListener
    void on(VotersReminded event) {
        outbox.put(this, event.round().toString(), Map.of("item", event.item().toString()));
    }

    private void put(Round round) {
        outbox.put(
                this,
                round.id().toString(),
                Map.of("item", round.item().id().toString()),
                name() + " " + round.id() + " " + round.deadline());
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return rounds.find(UUID.fromString(outboxEvent.fact("item")), UUID.fromString(outboxEvent.subject()))
                .filter(Round::open)
                .map(round -> rounds.callToVote(round, round.rights().missingVoters(), "notification.round-closing"));
    }
}
