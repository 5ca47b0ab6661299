package org.hito.creation.route;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What happened in a history, in plain words, and where Hito showed something that nobody meant. */
final class Story {

    final Set<Event> events = EnumSet.noneOf(Event.class);
    final List<String> faults = new ArrayList<>();

    private final List<String> lines = new ArrayList<>();

    void tell(String format, Object... values) {
        lines.add(format.formatted(values));
    }

    void tell(Event event, String format, Object... values) {
        events.add(event);
        tell(format, values);
    }

    void fault(String format, Object... values) {
        faults.add(format.formatted(values));
        tell("  WRONG: " + format, values);
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
