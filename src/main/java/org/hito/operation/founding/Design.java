package org.hito.operation.founding;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Reads the advisers, working groups and director's profile that an initiative planned in phase III of its creation. They
 * are empty if it passed that phase without a design.
 */
@Component
class Design {

    private static final String FORM = "design-organisation";

    /** A seat as entered, with names rather than ids. */
    record Seat(String firm, String holder, String post) {}

    /** @param members the intended members, as free text */
    record Group(String theme, String members) {}

    private final FormEntries entries;

    Design(FormEntries entries) {
        this.entries = entries;
    }

    List<Seat> advisers(UUID initiative) {
        return rows(initiative, "advisorySeats").stream()
                .map(it -> new Seat(word(it, "firm"), word(it, "holder"), word(it, "position")))
                .toList();
    }

    List<Group> groups(UUID initiative) {
        return rows(initiative, "workingGroups").stream()
                .map(it -> new Group(word(it, "theme"), word(it, "members")))
                .toList();
    }

    List<String> profile(UUID initiative) {
        return rows(initiative, "directorProfile").stream()
                .map(JsonNode::asString)
                .toList();
    }

    private List<JsonNode> rows(UUID initiative, String list) {
        Optional<FormEntry> entry = entries.newest(initiative, FORM);
        return entry.map(it -> it.data().path(list).valueStream().toList()).orElse(List.of());
    }

    private static String word(JsonNode row, String key) {
        return row.path(key).asString("");
    }
}
