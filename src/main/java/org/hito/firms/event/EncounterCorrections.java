package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.firms.question.QuestionRetraction;
import org.hito.platform.StateMoved;
import org.hito.register.StoredRow;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Makes sure that correcting or annulling an event never leaves its guests misinformed. */
@Component
class EncounterCorrections {

    private final EncounterTable table;
    private final TellGuests guests;
    private final QuestionRetraction questions;
    private final Processes processes;

    EncounterCorrections(EncounterTable table, TellGuests guests, QuestionRetraction questions, Processes processes) {
        this.table = table;
        this.guests = guests;
        this.questions = questions;
        this.processes = processes;
    }

    /** While the event is open, these columns change only through {@link ChangeEncounter}, which notifies the firms. */
    void requireSameForGuests(StoredRow row, ObjectNode columns) {
        boolean changed = Stream.of("place", "agenda", "rules")
                .anyMatch(it ->
                        columns.has(it) && !lines(columns.path(it).asString("")).equals(lines(row.text(it))));
        if (changed && table.lock(row.id()).open()) {
            throw StateMoved.slip("problem.encounter-announced");
        }
    }

    /** Ends the process, its tasks and the questions to firms. */
    void end(StoredRow row) {
        if (guests.expect(table.lock(row.id()))) {
            throw StateMoved.slip("problem.encounter-expected");
        }
        processes.tell(EncounterModel.ENDED, EncounterModel.ID, row.id().toString(), Map.of());
        questions.ofEncounter(row.id());
    }

    /** Browsers and API clients end lines differently. */
    private static List<String> lines(String text) {
        return text.strip().lines().toList();
    }
}
