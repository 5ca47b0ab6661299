package org.hito.firms.event;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;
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

    private final FirmEventTable table;
    private final GuestTable guests;

    AttendanceAnswers(FirmEventTable table, GuestTable guests) {
        this.table = table;
        this.guests = guests;
    }

    @Override
    public String name() {
        return "events";
    }

    @Override
    public ObjectNode answers(UUID initiative) {
        List<GuestTable.Visit> visits = guests.ofInitiative(initiative).stream()
                .filter(it -> it.guest().wasThere())
                .sorted(Comparator.comparing(
                        it -> NameNormaliser.of(it.guest().firm().name())))
                .toList();
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        ArrayNode held = answers.putArray("held");
        ArrayNode attendees = answers.putArray("attendees");
        for (FirmEvent it : table.of(initiative).reversed()) {
            List<String> present = visits.stream()
                    .filter(visit -> visit.encounter().equals(it.id()))
                    .map(visit -> visit.guest().firm().name())
                    .toList();
            if (!present.isEmpty()) {
                held.addObject()
                        .put(RowIds.KEY, RowIds.from(it.id().toString()))
                        .put("name", it.name())
                        .put("kind", it.forBusiness() ? "EVENT" : "WORKSHOP")
                        .put("day", it.firstDay().toString())
                        .put("place", it.place())
                        .put("firms", String.join("\n", present));
            }
        }
        visits.stream()
                .map(it -> it.guest().firm())
                .distinct()
                .forEach(firm -> attendees
                        .addObject()
                        .put(RowIds.KEY, RowIds.from(firm.id().toString()))
                        .put("name", firm.name()));
        return answers;
    }
}
