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
    private final MeetingTable meetings;
    private final GuestNotifier guests;
    private final QuestionRetraction questions;
    private final Processes processes;

    FirmEventCorrectionGuard(
            FirmEventTable table,
            MeetingTable meetings,
            GuestNotifier guests,
            QuestionRetraction questions,
            Processes processes) {
        this.table = table;
        this.meetings = meetings;
        this.guests = guests;
        this.questions = questions;
        this.processes = processes;
    }

    /** While the event is open, these columns change only through {@link ChangeFirmEvent}, which notifies the firms. */
    private void requireSameForGuests(StoredRow row, ObjectNode columns) {
        boolean changed = Stream.of("place", "agenda", "rules")
                .anyMatch(it ->
                        columns.has(it) && !lines(columns.path(it).asString("")).equals(lines(row.text(it))));
        if (changed && table.lock(row.id()).open()) {
            throw StateConflict.harmless("problem.encounter-announced");
        }
    }

    /** An event with results cannot become a workshop. A convened workshop stays one, because it has no process. */
    void requireCorrectable(StoredRow row, ObjectNode columns) {
        requireSameForGuests(row, columns);
        FirmEvent it = table.lock(row.id());
        boolean workshop = columns.path("kind").asString(it.kind().name()).equals("WORKSHOP");
        if (workshop && (it.timesAsked() > 0 || table.hasResults(it.id()))) {
            throw StateConflict.harmless("problem.encounter-has-results");
        }
        if (!workshop && !it.forBusiness() && (it.open() || it.summary() != null)) {
            throw StateConflict.harmless("problem.encounter-stays-workshop");
        }
    }

    /** An event that was corrected to a workshop loses its process and its meetings, and keeps its invitations. */
    void endBusinessOfWorkshop(StoredRow before) {
        table.find(before.id()).filter(it -> !it.forBusiness()).ifPresent(it -> {
            processes.sendMessage(
                    FirmEventModel.ENDED, FirmEventModel.ID, it.id().toString(), Map.of());
            meetings.replace(it.id(), List.of());
        });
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
