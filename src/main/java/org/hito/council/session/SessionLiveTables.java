package org.hito.council.session;

import org.hito.audit.record.LiveTable;
import org.hito.council.body.Position;

/**
 * Defines the live tables (flat tables for Excel and Power BI) of council sessions and their attendance. Only the sessions
 * of an advisory council have an initiative.
 */
final class SessionLiveTables {

    private static final String SESSIONS = "council_session it JOIN council_body b ON b.id = it.body";
    private static final String PAGE = "/sessions/{it.id}";

    private SessionLiveTables() {}

    static LiveTable sessions(SessionAccess access) {
        return LiveTable.of("sessions", SESSIONS, PAGE)
                .visibleIf(access::searchCondition)
                .initiative("b.initiative")
                .reference("body", "b.id", "b.name")
                .code("kind", "it.type", "SessionType")
                .code("status", "it.status", "SessionStatus")
                .code("mode", "it.mode", "SessionMode")
                .flag("secondCall", "it.second_call")
                .time("convenedAt", "it.convened_at")
                .time("plannedAt", "it.planned")
                .time("startedAt", "it.started")
                .time("endedAt", "it.ended")
                .integer(
                        "items",
                        "(SELECT count(*) FROM council_session_point p WHERE p.session = it.id AND p.omitted IS NOT TRUE)")
                .integer("seats", ofSeats("count(s.holder)"))
                .integer("attended", ofSeats("count(s.arrived)"));
    }

    static LiveTable attendance(SessionAccess access) {
        return LiveTable.of("attendance", SESSIONS + " JOIN council_session_seat s ON s.session = it.id", PAGE)
                .keyedByText("concat(s.session, '-', s.seat)")
                .visibleIf(access::searchCondition)
                .initiative("b.initiative")
                .reference("body", "b.id", "b.name")
                .text("session", "it.id")
                .time("startedAt", "it.started")
                .text("seat", "s.seat")
                .text("institution", "s.institution")
                .code("position", "s.position", "Position", Position.values())
                .person("holder", "s.holder")
                .flag("attended", "s.arrived IS NOT NULL")
                .person("attendee", "s.person")
                .code("mode", "s.mode", "AttendanceMode")
                .time("arrivedAt", "s.arrived")
                .time("leftAt", "s.gone")
                .flag(
                        "excused",
                        "EXISTS (SELECT 1 FROM council_session_apology a WHERE a.session = it.id AND a.seat = s.seat)");
    }

    /** Null until the session begins, because its seats are recorded then. */
    private static String ofSeats(String aggregate) {
        return "(SELECT %s FROM council_session_seat s WHERE s.session = it.id GROUP BY s.session)"
                .formatted(aggregate);
    }
}
