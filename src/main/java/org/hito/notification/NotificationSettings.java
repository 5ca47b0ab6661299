package org.hito.notification;

import java.time.Duration;
import java.time.LocalTime;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param publicUrl the address at which people reach Hito, with the path prefix. Until it is set, mail waits, except in the demonstration
 * @param from the sender, as {@code address} or {@code Name <address>}; the default name is the community's
 * @param dailyAt when reminders and the daily mail go out on working days, in the community's time zone
 * @param closingDays how many working days before a vote ends its members are reminded
 * @param every how often the mail queue is checked
 * @param scheduled whether this instance sends mail from the queue
 * @param keep how long sent mails are stored
 */
@ConfigurationProperties("hito.mail")
public record NotificationSettings(
        @Nullable String publicUrl,
        @DefaultValue("hito@localhost") String from,
        @DefaultValue("07:00") LocalTime dailyAt,
        @DefaultValue("1") int closingDays,
        @DefaultValue("5s") Duration every,
        @DefaultValue("true") boolean scheduled,
        @DefaultValue("90d") Duration keep) {

    /** {@link #from} without its display name. */
    String address() {
        return from.replaceAll(".*<|>.*", "");
    }
}
