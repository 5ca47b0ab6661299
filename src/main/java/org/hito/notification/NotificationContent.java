package org.hito.notification;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of a notification, in the current thread's language.
 *
 * @param readers the recipients
 * @param words the prefix of its message keys: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
 * @param facts the values of the texts' placeholders; each is also listed below the text if {@code notification.fact.<name>}
 *     exists
 * @param path the page of the record concerned
 * @param calendar an attached calendar entry, or null
 * @param agenda set for an invitation to a session
 * @param withheld for some recipients, a fact that they may not read
 */
public record NotificationContent(
        Set<UUID> readers,
        String words,
        Map<String, String> facts,
        String path,
        @Nullable CalendarEntry calendar,
        @Nullable Agenda agenda,
        Map<UUID, String> withheld) {

    /** @param pack the path of the meeting pack */
    record Agenda(List<String> points, String pack) {}

    NotificationContent(
            Set<UUID> readers, String words, Map<String, String> facts, String path, @Nullable CalendarEntry calendar) {
        this(readers, words, facts, path, calendar, null, Map.of());
    }

    public static NotificationContent of(Set<UUID> readers, String messageKey, String path) {
        return new NotificationContent(readers, messageKey, Map.of(), path, null);
    }

    public NotificationContent with(String fact, @Nullable String value) {
        if (value == null) {
            return this;
        }
        Map<String, String> more = new LinkedHashMap<>(facts);
        more.put(fact, value);
        return new NotificationContent(readers, words, more, path, calendar, agenda, withheld);
    }

    NotificationContent with(CalendarEntry entry) {
        return new NotificationContent(readers, words, facts, path, entry, agenda, withheld);
    }

    NotificationContent with(Agenda points) {
        return new NotificationContent(readers, words, facts, path, calendar, points, withheld);
    }

    NotificationContent withholding(String fact, Predicate<UUID> from) {
        return new NotificationContent(
                readers,
                words,
                facts,
                path,
                calendar,
                agenda,
                readers.stream().filter(from).collect(Collectors.toMap(it -> it, it -> fact)));
    }

    /** The content as one recipient may read it. */
    NotificationContent to(UUID reader) {
        Map<String, String> readable = new LinkedHashMap<>(facts);
        readable.remove(withheld.get(reader));
        return new NotificationContent(readers, words, readable, path, calendar, agenda, Map.of());
    }
}
