package org.hito.notification;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is told of an occasion, in the language of the thread.
 *
 * @param readers whom it concerns
 * @param words beginning of its texts in i18n: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
 * @param facts placeholders of the texts; shown below them where {@code notification.fact.<name>} has a text
 * @param path the thing itself
 * @param calendar what calendars take in with it, or null
 * @param agenda set for an invitation to a session
 */
public record News(
        Set<UUID> readers,
        String words,
        Map<String, String> facts,
        String path,
        @Nullable CalendarEntry calendar,
        @Nullable Agenda agenda) {

    /** @param pack the path of the meeting pack */
    record Agenda(List<String> points, String pack) {}

    News(Set<UUID> readers, String words, Map<String, String> facts, String path, @Nullable CalendarEntry calendar) {
        this(readers, words, facts, path, calendar, null);
    }

    public static News of(Set<UUID> readers, String words, String path) {
        return new News(readers, words, Map.of(), path, null);
    }

    public News with(String fact, @Nullable String value) {
        if (value == null) {
            return this;
        }
        Map<String, String> more = new LinkedHashMap<>(facts);
        more.put(fact, value);
        return new News(readers, words, more, path, calendar, agenda);
    }

    News with(CalendarEntry entry) {
        return new News(readers, words, facts, path, entry, agenda);
    }

    News with(Agenda points) {
        return new News(readers, words, facts, path, calendar, points);
    }
}
