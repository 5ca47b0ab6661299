package org.hito.council.session.web;

import java.util.List;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.SessionStatus;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the vote whose result a session's page keeps in view until the next item is taken up. Items can be taken in any
 * order, and only the audit log knows when one without a vote was.
 */
@Component
class LatestResult {

    private static final List<String> TAKEN_UP = List.of(
            CouncilAuditEvents.POINT_OPENED, CouncilAuditEvents.POINT_WITHOUT_QUORUM, CouncilAuditEvents.POINT_TAKEN_UP);

    private final History history;

    LatestResult(History history) {
        this.history = history;
    }

    /** Null unless the session is between items, and the last one was put to the vote. */
    SessionView.@Nullable PointView of(SessionView session) {
        List<SessionView.PointView> voted =
                session.agenda().stream().filter(SessionView.PointView::opened).toList();
        if (session.status() != SessionStatus.OPEN || session.now() != null || voted.isEmpty() || AsOfTime.read() != null) {
            return null;
        }
        return history
                .mentioning(
                        List.of(AuditStream.body(session.body().id()).name()),
                        TAKEN_UP,
                        List.of(session.id().toString()))
                .stream()
                .reduce((earlier, later) -> later)
                .map(HistoryEntry::data)
                .map(data -> String.valueOf(data.get("number")))
                .flatMap(number -> voted.stream()
                        .filter(it -> String.valueOf(it.number()).equals(number))
                        .findFirst())
                .orElse(null);
    }
}
