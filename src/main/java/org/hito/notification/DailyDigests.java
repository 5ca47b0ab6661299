package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Writes the daily mail on the morning of each working day, with the notifications since the previous one that are still
 * relevant.
 */
@Component
class DailyDigests {

    private final MailNotificationTable notifications;
    private final MailTable mails;
    private final NotificationKinds notificationKinds;
    private final NotificationPreferences notificationPreferences;
    private final MailRenderer mailRenderer;
    private final People people;
    private final DailyMailSchedule dailyMailSchedule;
    private final Clock clock;

    DailyDigests(
            MailNotificationTable notifications,
            MailTable mails,
            NotificationKinds notificationKinds,
            NotificationPreferences notificationPreferences,
            MailRenderer mailRenderer,
            People people,
            DailyMailSchedule dailyMailSchedule,
            Clock clock) {
        this.notifications = notifications;
        this.mails = mails;
        this.notificationKinds = notificationKinds;
        this.notificationPreferences = notificationPreferences;
        this.mailRenderer = mailRenderer;
        this.people = people;
        this.dailyMailSchedule = dailyMailSchedule;
        this.clock = clock;
    }

    @Transactional
    public void write() {
        Instant now = clock.instant();
        Map<UUID, List<OutboxEvent>> waiting = notifications.waitingSinceBefore(dailyMailSchedule.last(now)).stream()
                .collect(Collectors.groupingBy(
                        MailNotificationTable.Waiting::person,
                        LinkedHashMap::new,
                        Collectors.mapping(MailNotificationTable.Waiting::occasion, Collectors.toList())));
        if (waiting.isEmpty()) {
            return;
        }
        Map<UUID, Addressee> addressees = people.addressees(waiting.keySet());
        Map<UUID, NotificationPreference> chosen = notificationPreferences.of(waiting.keySet());
        waiting.forEach((person, occasions) -> {
            NotificationPreference notificationPreference = chosen.getOrDefault(person, NotificationPreference.NONE);
            write(person, Optional.ofNullable(addressees.get(person)), notificationPreference, occasions, now);
        });
    }

    private void write(
            UUID person,
            Optional<Addressee> reader,
            NotificationPreference notificationPreference,
            List<OutboxEvent> occasions,
            Instant now) {
        Locale language = notificationPreference.language();
        Map<OutboxEvent, NotificationContent> news = new LinkedHashMap<>();
        occasions.stream()
                .filter(it -> reader.isPresent() && notificationPreference.of(it.kind()) != Frequency.NEVER)
                .forEach(it -> MailRenderer.withLocale(language, () -> notificationKinds.content(it))
                        .filter(content -> content.readers().contains(person))
                        .ifPresent(content -> news.put(it, content)));
        UUID mail = UUID.randomUUID();
        if (!news.isEmpty()) {
            MailRenderer.RenderedMail renderedMail = mailRenderer.daily(
                    reader.orElseThrow(),
                    language,
                    List.copyOf(news.values()),
                    Objects.requireNonNull(news.get(notificationKinds.mostUrgent(news.keySet()))));
            mails.add(mail, person, Mail.DAILY, language.getLanguage(), renderedMail, now, now);
        }
        occasions.forEach(it -> {
            if (news.containsKey(it)) {
                notifications.mailed(it.id(), person, mail);
            } else {
                notifications.drop(it.id(), person);
            }
        });
    }
}
