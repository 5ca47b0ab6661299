package org.hito.council.session;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares how council sessions and their agendas are audited, searched and retained, and how their rows are compared
 * with the audit log.
 */
@Component
class CouncilSessionRecords implements RecordDeclaration {

    private static final String SESSION = "session";
    private static final String ROLL = "roll";
    private static final List<String> CAME = List.of("seat", "institution", "person", "mode", "arrived", "left");
    private static final String AGENDA = "agenda";
    private static final String NUMBER = "number";
    private static final String GROUNDS = "grounds";
    private static final String HAND_OF = "handOf";
    private static final List<String> POINT = List.of("round", "present", "needed");

    private static final Map<String, SessionStatus> STANDS = Map.of(
            CouncilAuditEvents.SESSION_CONVENED, SessionStatus.CONVENED,
            CouncilAuditEvents.SESSION_OPENED, SessionStatus.OPEN,
            CouncilAuditEvents.SESSION_CLOSED, SessionStatus.CLOSED,
            CouncilAuditEvents.SESSION_CANCELLED, SessionStatus.CANCELLED);

    private final AuditedRows rows;
    private final SessionAccess access;

    CouncilSessionRecords(AuditedRows rows, SessionAccess access) {
        this.rows = rows;
        this.access = access;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("session", "council_session")
                .notCompared(
                        "agendas of unfinished sessions; order, documents, guests, apologies and remarks; "
                                + "attendance before closing; what a projector shows",
                        "They prepare a session. Its outcomes, final attendance and minutes are compared.")
                .searchable(Searchable.of(
                                "session",
                                "council_session it JOIN council_body b ON b.id = it.body",
                                "b.name",
                                "/sessions/{it.id}")
                        .matching("b.name", "it.place")
                        .withoutInitiative()
                        .noting("it.place")
                        .newestFirst("it.planned")
                        .visibleIf(access::searchCondition))
                .parts(
                        "council_session_apology",
                        "council_session_guest",
                        "council_session_hand",
                        "council_session_point",
                        "council_session_projection",
                        "council_session_remark",
                        "council_session_seat",
                        "council_agenda_paper",
                        "council_agenda_proposal",
                        "council_named_agenda",
                        "council_usual_agenda")
                .readableBy(READERS)
                .events(
                        CouncilAuditEvents.SESSION_SEATS_CHANGED,
                        CouncilAuditEvents.ATTENDANCE_CORRECTED,
                        CouncilAuditEvents.SESSION_RELOCATED,
                        CouncilAuditEvents.AGENDA_APPROVED,
                        CouncilAuditEvents.SESSION_FORMALITIES_CORRECTED,
                        CouncilAuditEvents.AGENDA_ARRANGED,
                        CouncilAuditEvents.APOLOGIES_SENT,
                        CouncilAuditEvents.APOLOGIES_TAKEN_BACK,
                        CouncilAuditEvents.GUEST_INVITED,
                        CouncilAuditEvents.GUEST_REMOVED,
                        CouncilAuditEvents.ROOM_CLEARED,
                        CouncilAuditEvents.HAND_OBJECTED,
                        CouncilAuditEvents.ITEM_PROPOSED,
                        CouncilAuditEvents.NAMED_AGENDA_KEPT,
                        CouncilAuditEvents.NAMED_AGENDA_REMOVED,
                        CouncilAuditEvents.PAPER_ADDED,
                        CouncilAuditEvents.PAPER_REMOVED,
                        CouncilAuditEvents.POINT_ADDED,
                        CouncilAuditEvents.POINT_ENDED,
                        CouncilAuditEvents.POINT_HEARD,
                        CouncilAuditEvents.POINT_LEFT_OUT,
                        CouncilAuditEvents.POINT_OPENED,
                        CouncilAuditEvents.POINT_TAKEN_UP,
                        CouncilAuditEvents.POINT_WITHOUT_QUORUM,
                        CouncilAuditEvents.PROPOSAL_WITHDRAWN,
                        CouncilAuditEvents.SESSION_CANCELLED,
                        CouncilAuditEvents.SESSION_CLOSED,
                        CouncilAuditEvents.SESSION_CONVENED,
                        CouncilAuditEvents.SESSION_JOINED,
                        CouncilAuditEvents.SESSION_CHAIR_NAMED,
                        CouncilAuditEvents.SESSION_SECRETARY_NAMED,
                        CouncilAuditEvents.SESSION_OFFICE_ENDED,
                        CouncilAuditEvents.SESSION_LEFT,
                        CouncilAuditEvents.SESSION_MOVED,
                        CouncilAuditEvents.SESSION_OPENED,
                        CouncilAuditEvents.SESSION_REMARKED,
                        CouncilAuditEvents.SESSION_REMARKED_FOR,
                        CouncilAuditEvents.SESSION_REPRESENTED,
                        CouncilAuditEvents.USUAL_AGENDA_KEPT)
                .with(sessionEvents())
                .liveTable(SessionLiveTables.sessions(access))
                .liveTable(SessionLiveTables.attendance(access))
                .processes(READERS, "council-session")
                .retainedAs(DECISIONS)
                .page("/sessions/{id}")
                .titledByNameOf("council_body", "body")
                .linkedBy("session", 60, access::visible)
                .shownOn(PageContent.known(
                        "/bodies/{id}", "SELECT '/sessions/' || id FROM council_session WHERE body = :id", "session"))
                .shownOn(PageContent.known(
                        "/sessions/{id}",
                        "SELECT '/rounds/' || round FROM council_session_point WHERE session = :id AND round IS NOT NULL",
                        "ballot",
                        "resolution"))
                .comparedBy(this::comparisons));
    }

    private PublishedEvents sessionEvents() {
        return PublishedEvents.of("session", "/sessions/{session}", "session")
                .on("convened", CouncilAuditEvents.SESSION_CONVENED)
                .on("moved", CouncilAuditEvents.SESSION_MOVED, CouncilAuditEvents.SESSION_RELOCATED)
                .on("cancelled", CouncilAuditEvents.SESSION_CANCELLED)
                .on("closed", CouncilAuditEvents.SESSION_CLOSED)
                .visibleIf("council_session", access::searchCondition);
    }

    private List<Comparison> comparisons() {
        return List.of(
                kind(
                        Set.of(CouncilAuditEvents.SESSION_CONVENED, CouncilAuditEvents.SESSION_RELOCATED),
                        List.of("mode", "place"),
                        Match.LAST,
                        "mode, place"),
                kind(
                                Set.of(CouncilAuditEvents.SESSION_CONVENED),
                                List.of("secretary", "secondCall"),
                                Match.COPY,
                                "secretary, second_call AS \"secondCall\"")
                        .since("secretary", "secondCall"),
                kind(
                                Set.of(CouncilAuditEvents.SESSION_CONVENED),
                                List.of("convenedAt"),
                                Match.COPY,
                                "convened_at AS \"convenedAt\"")
                        .since("convenedAt"),
                kind(
                                Set.of(
                                        CouncilAuditEvents.SESSION_CONVENED,
                                        CouncilAuditEvents.SESSION_FORMALITIES_CORRECTED),
                                List.of("sessionType"),
                                Match.COPY,
                                "type AS \"sessionType\"")
                        .since("sessionType"),
                kind(
                        Set.of(CouncilAuditEvents.AGENDA_APPROVED, CouncilAuditEvents.SESSION_FORMALITIES_CORRECTED),
                        List.of("agendaApproved"),
                        Match.COPY,
                        "agenda_approved AS \"agendaApproved\""),
                // attendance with times, once the session has closed
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.SESSION_CLOSED, CouncilAuditEvents.ATTENDANCE_CORRECTED),
                                List.of(SESSION),
                                List.of(ROLL),
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                        SELECT id AS session, body, (SELECT jsonb_agg(jsonb_build_object('seat', s.seat, 'institution', s.institution,
                                            'person', s.person, 'mode', s.mode, 'arrived', s.arrived, 'left', s.gone) ORDER BY s.seat::text COLLATE "C")
                                          FROM council_session_seat s WHERE s.session = council_session.id) AS "roll:json"
                                        FROM council_session WHERE status = 'CLOSED'
                                        """, CouncilSessionRecords::normaliseRoll),
                                (event, roll) -> roll instanceof List<?> seats ? inOrder(seats, CAME) : roll)
                        .since(ROLL),
                // the matter and status of each agenda item, once the session has closed
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.SESSION_CLOSED),
                                List.of(SESSION),
                                List.of(AGENDA),
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                        SELECT id AS session, body, (SELECT jsonb_agg(jsonb_build_object('number', p.number, 'item', p.item,
                                            'status', p.status) ORDER BY p.number)
                                          FROM council_session_point p WHERE p.session = council_session.id AND p.omitted IS NOT TRUE) AS "agenda:json"
                                        FROM council_session WHERE status = 'CLOSED'
                                        """),
                                (event, agenda) -> agenda instanceof List<?> points ? byNumber(points) : agenda)
                        .since(AGENDA),
                kind(
                        Set.of(CouncilAuditEvents.SESSION_CONVENED, CouncilAuditEvents.SESSION_MOVED),
                        List.of("planned"),
                        Match.LAST,
                        "planned"),
                new Comparison(
                        SESSION,
                        STANDS.keySet(),
                        List.of(SESSION),
                        List.of(STATUS),
                        Match.LAST,
                        sessions("status"),
                        (event, value) -> String.valueOf(STANDS.get(event))),
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.SESSION_OPENED, CouncilAuditEvents.SESSION_SEATS_CHANGED),
                                List.of(SESSION),
                                List.of("holders"),
                                Match.COPY,
                                sessions("""
                                        (SELECT jsonb_agg(s.seat || ' ' || coalesce(s.holder::text, 'null') ORDER BY s.seat::text COLLATE "C") FROM council_session_seat s
                                          WHERE s.session = council_session.id) AS "holders:json"
                                        """))
                        .since("holders"),
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.SESSION_OPENED, CouncilAuditEvents.SESSION_SEATS_CHANGED),
                                List.of(SESSION),
                                List.of("seatPositions"),
                                Match.COPY,
                                sessions("""
                                        (SELECT jsonb_agg(jsonb_build_object('seat', s.seat, 'position', s.position, 'substitute', s.substitute)
                                            ORDER BY s.seat::text COLLATE "C")
                                          FROM council_session_seat s WHERE s.session = council_session.id) AS "seatPositions:json"
                                        """),
                                new Positions())
                        .since("seatPositions"),
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.SESSION_CLOSED, CouncilAuditEvents.SESSION_CANCELLED),
                                List.of(SESSION),
                                List.of(GROUNDS),
                                Match.COPY,
                                sessions(GROUNDS),
                                // a session that took place has no cancellation reason
                                (event, grounds) -> event.equals(CouncilAuditEvents.SESSION_CLOSED)
                                        ? NOTHING
                                        : Reading.unlessErased(event, grounds))
                        .since(GROUNDS)
                        .alwaysEntered(),
                kind(
                        Set.of(CouncilAuditEvents.SESSION_CLOSED, CouncilAuditEvents.SESSION_CANCELLED),
                        List.of(AUTHOR),
                        Match.COPY,
                        "ended_by AS actor"),
                // an agenda item left over when the session ended has no reason of its own
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.POINT_LEFT_OUT),
                                List.of(SESSION, NUMBER),
                                List.of(GROUNDS),
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                SELECT p.session, p.number, s.body, p.grounds FROM council_session_point p JOIN council_session s ON s.id = p.session
                                """),
                                Reading::unlessErased)
                        .since(GROUNDS)
                        .alwaysEntered(),
                // for an agenda item not yet taken up, the table stores zero attendees
                new Comparison(
                                SESSION,
                                Set.of(
                                        CouncilAuditEvents.POINT_OPENED,
                                        CouncilAuditEvents.POINT_WITHOUT_QUORUM,
                                        CouncilAuditEvents.POINT_TAKEN_UP),
                                List.of(SESSION, NUMBER),
                                POINT,
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                        SELECT p.session, p.number, s.body, p.round, nullif(p.present, 0) AS present, nullif(p.needed, 0) AS needed
                                        FROM council_session_point p JOIN council_session s ON s.id = p.session
                                        """),
                                (event, value) -> value == null ? NOTHING : "0".equals(value.toString()) ? null : value)
                        .since(POINT.toArray(String[]::new))
                        .alwaysEntered(),
                // if the seat that voted has no row in the show of hands, the hand was recorded for another seat
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.BALLOT_BY_HAND, CouncilAuditEvents.CHOICE_BY_HAND),
                                List.of("round", "seat"),
                                List.of(HAND_OF),
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                        SELECT p.session, b.round, b.seat, h.seat AS "handOf", i.initiative, i.body
                                        FROM council_ballot b JOIN council_session_point p ON p.round = b.round
                                          JOIN council_round r ON r.id = b.round JOIN council_item i ON i.id = r.item
                                          LEFT JOIN council_session_hand h ON h.session = p.session AND h.number = p.number AND h.seat = b.seat
                                        WHERE b.way = 'HAND'
                                        """),
                                Reading.named("seat"))
                        .since(HAND_OF),
                // a member who showed no hand, or voted earlier, has no such entry
                new Comparison(
                                SESSION,
                                Set.of(CouncilAuditEvents.BALLOT_BY_HAND),
                                List.of("round", "seat"),
                                List.of("vote"),
                                Match.COPY,
                                rows.of("/sessions/{id}", SESSION, """
                                        SELECT h.session, p.round, h.seat, h.vote, i.initiative, i.body
                                        FROM council_session_hand h JOIN council_session_point p ON p.session = h.session AND p.number = h.number
                                          JOIN council_round r ON r.id = p.round JOIN council_item i ON i.id = r.item WHERE h.option IS NULL
                                        """))
                        .since("vote"),
                kind(
                                Set.of(
                                        CouncilAuditEvents.SESSION_CHAIR_NAMED,
                                        CouncilAuditEvents.SESSION_SECRETARY_NAMED,
                                        CouncilAuditEvents.SESSION_OFFICE_ENDED),
                                List.of("officers"),
                                Match.COPY,
                                "officers AS \"officers:json\"")
                        .since("officers"),
                moment(Set.of(CouncilAuditEvents.SESSION_OPENED), "startedAt", "started"),
                moment(
                        Set.of(CouncilAuditEvents.SESSION_CLOSED, CouncilAuditEvents.SESSION_CANCELLED),
                        "endedAt",
                        "ended"));
    }

    /** Reads the seat, position and substitute of each expected attendee; these do not change. */
    private static final class Positions implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object roll) {
            return roll instanceof List<?> seats
                            && seats.stream()
                                    .allMatch(it -> it instanceof Map<?, ?> seat && seat.containsKey("position"))
                    ? inOrder(seats, List.of("seat", "position", "substitute"))
                    : UNTOLD;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return ROLL;
        }
    }

    /** Converts the roll's timestamps to the format of audit entries. */
    private static void normaliseRoll(Map<String, @Nullable Object> session) {
        if (session.get(ROLL) instanceof List<?> roll) {
            session.put(
                    ROLL,
                    roll.stream()
                            .map(it -> it instanceof Map<?, ?> seat ? normaliseSeat(seat) : it)
                            .toList());
        }
    }

    private static Object normaliseSeat(Map<?, ?> seat) {
        Map<String, @Nullable Object> seatValues = new LinkedHashMap<>();
        seat.forEach((name, value) -> seatValues.put(String.valueOf(name), value));
        for (String moment : List.of("arrived", "left")) {
            AuditedRows.moment(moment).accept(seatValues);
        }
        return seatValues;
    }

    private static List<Object> inOrder(List<?> roll, List<String> parts) {
        return roll.stream()
                .map(it -> it instanceof Map<?, ?> seat ? parts(seat, parts) : Map.<String, @Nullable Object>of())
                .sorted(Comparator.comparing(it -> String.valueOf(it.get("seat"))))
                .map(it -> (Object) it)
                .toList();
    }

    /** Sorts agenda items by number; audit entries list them in agenda order, which may differ. */
    private static List<Object> byNumber(List<?> agenda) {
        return agenda.stream()
                .map(it -> it instanceof Map<?, ?> point
                        ? parts(point, List.of(NUMBER, "item", STATUS))
                        : Map.<String, @Nullable Object>of())
                .sorted(Comparator.comparing(
                        it -> it.get(NUMBER) instanceof Number number ? number.intValue() : Integer.MAX_VALUE))
                .map(it -> (Object) it)
                .toList();
    }

    private static Map<String, @Nullable Object> parts(Map<?, ?> seat, List<String> names) {
        Map<String, @Nullable Object> parts = new LinkedHashMap<>();
        names.forEach(it -> parts.put(it, seat.get(it)));
        return parts;
    }

    private Comparison moment(Set<String> events, String field, String column) {
        return kind(events, List.of(field), Match.COPY, column + " AS \"" + field + "\"")
                .since(field);
    }

    private Comparison kind(Set<String> events, List<String> fields, Match match, String values) {
        return new Comparison(SESSION, events, List.of(SESSION), fields, match, sessions(values));
    }

    private Rows sessions(String values) {
        return rows.of("/sessions/{id}", SESSION, "SELECT id AS session, body, " + values + " FROM council_session");
    }
}
