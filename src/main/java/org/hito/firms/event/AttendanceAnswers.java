package org.hito.firms.event;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.event.GuestTable.Attendance;
import org.hito.form.RowIds;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.prefill.RecordSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets forms carry who attended the initiative's events, as if a form called {@code events} had listed them. Its list
 * {@code held} has the events that somebody attended, oldest first, and {@code attendees} has each of those firms once.
 */
@Component
class AttendanceAnswers implements RecordSource {

    private final GuestTable guests;

    AttendanceAnswers(GuestTable guests) {
        this.guests = guests;
    }

    @Override
    public String name() {
        return "events";
    }

    @Override
    public ObjectNode answers(UUID initiative) {
        List<Attendance> present = guests.ofInitiative(initiative).stream()
                .filter(it -> it.guest().wasThere())
                .toList();
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        ArrayNode held = answers.putArray("held");
        ArrayNode attendees = answers.putArray("attendees");
        Map<UUID, List<Attendance>> byEvent = present.stream()
                .collect(Collectors.groupingBy(Attendance::encounter, LinkedHashMap::new, Collectors.toList()));
        for (List<Attendance> ofEvent : byEvent.values()) {
            Attendance event = ofEvent.getFirst();
            held.addObject()
                    .put(RowIds.KEY, RowIds.from(event.encounter().toString()))
                    .put("name", event.name())
                    .put("kind", event.kind().forBusiness() ? "EVENT" : "WORKSHOP")
                    .put("day", event.day().toString())
                    .put("place", event.place())
                    .put(
                            "firms",
                            byName(ofEvent).map(it -> it.guest().firm().name()).collect(Collectors.joining("\n")));
        }
        byName(present)
                .map(it -> it.guest().firm())
                .distinct()
                .forEach(firm -> attendees
                        .addObject()
                        .put(RowIds.KEY, RowIds.from(firm.id().toString()))
                        .put("name", firm.name()));
        return answers;
    }

    private static Stream<Attendance> byName(List<Attendance> present) {
        return present.stream()
                .sorted(Comparator.comparing(
                        it -> NameNormaliser.of(it.guest().firm().name())));
    }
}
