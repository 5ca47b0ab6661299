package org.hito.integration.event;

import java.util.List;
import java.util.Locale;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.PublishedEvents.Source;
import org.hito.audit.record.RecordTypes;
import org.hito.platform.problem.BadInput;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Lists the types of event that other systems can poll or subscribe to, as declared by each record type. */
@Component
public class EventTypes {

    private final RecordTypes types;
    private final MessageSource texts;

    EventTypes(RecordTypes types, MessageSource texts) {
        this.types = types;
        this.texts = texts;
    }

    /** In alphabetical order. */
    public List<String> names() {
        return types.all(PublishedEvents.class).stream()
                .flatMap(it -> it.sources().stream())
                .map(Source::type)
                .sorted()
                .toList();
    }

    /** The types that match any of the patterns, or all types if there is none. A pattern without a match is an error. */
    public List<String> matching(List<String> patterns) {
        List<String> names = names();
        for (String pattern : patterns) {
            if (names.stream().noneMatch(it -> matches(pattern, it))) {
                throw new BadInput("problem.event-type-unknown", pattern);
            }
        }
        return names.stream()
                .filter(type -> patterns.isEmpty() || patterns.stream().anyMatch(it -> matches(it, type)))
                .toList();
    }

    /** A short phrase such as "Milestone approved". */
    public String label(String type, Locale locale) {
        return texts.getMessage(type.replaceFirst("^hito", "event"), null, locale);
    }

    /** Whether a type matches a full name, or a prefix with a star such as {@code hito.milestone.*}. */
    public static boolean matches(String pattern, String type) {
        return pattern.endsWith("*")
                ? type.startsWith(pattern.substring(0, pattern.length() - 1))
                : type.equals(pattern);
    }
}
