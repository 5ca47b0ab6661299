package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.firms.question.QuestionRetraction;
import org.hito.platform.problem.StateConflict;
import org.hito.register.StoredRow;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects a correction or annulment of a firm event that would bypass notifying its guests, such as a new place for an open
 * event. Ends the process of an annulled event.
 */
@Component
class FirmEventCorrectionGuard {

    private final FirmEventTable table;
    private final GuestNotifier guests;
    private final QuestionRetraction questions;
    private final Processes processes;

    FirmEventCorrectionGuard(
            FirmEventTable table, GuestNotifier guests, QuestionRetraction questions, Processes processes) {
        this.table = table;
        this.guests = guests;
        this.questions = questions;
        this.processes = processes;
    }

    /** While the event is open, these columns change only through {@link ChangeFirmEvent}, which notifies the firms. */
    void requireSameForGuests(StoredRow row, ObjectNode columns) {
        boolean changed = Stream.of("place", "agenda", "rules")
                .anyMatch(it ->
                        columns.has(it) && !lines(columns.path(it).asString("")).equals(lines(row.text(it))));
        if (changed && table.lock(row.id()).open()) {
            throw StateConflict.harmless("problem.encounter-announced");
        }
    }

    void requireNobodyExpected(StoredRow row) {
        if (guests.expectsGuests(table.find(row.id()).orElseThrow())) {
            throw StateConflict.harmless("problem.encounter-expected");
        }
    }

    /** Ends the process, its tasks and the questions to firms. */
    void end(StoredRow row) {
        processes.sendMessage(FirmEventModel.ENDED, FirmEventModel.ID, row.id().toString(), Map.of());
        questions.ofFirmEvent(row.id());
    }

    /** Browsers and API clients end lines differently. */
    private static List<String> lines(String text) {
        return text.strip().lines().toList();
    }
}
