package org.hito.council.body;

import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Declares how councils and committees, with their seats and voting rules, are audited, searched and retained. */
@Component
class SeatRecords implements RecordDeclaration {

    private static final String SEAT = "seat";
    private static final String INSTITUTION = "institution";
    private static final String RULE = "rule";
    private static final String UNTIL = "until";
    private static final String ADVISED = "advisedInitiative";

    private static final PagePath PERSON_PAGE = new PagePath("/people/{id}");

    private final AuditedRows rows;
    private final Bodies bodies;
    private final JdbcClient jdbc;

    SeatRecords(AuditedRows rows, Bodies bodies, JdbcClient jdbc) {
        this.rows = rows;
        this.bodies = bodies;
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("body", "council_body")
                .searchable(Searchable.of("body", "council_body it", "it.name", "/bodies/{it.id}")
                        .withoutInitiative()
                        .visibleIf(scope -> "true"))
                .searchable(members("council_tenure", "holder"))
                .searchable(members("council_substitute", "person"))
                .parts("council_chair", "council_rule", "council_seat", "council_substitute", "council_tenure")
                .readableBy(READERS)
                .events(
                        CouncilAuditEvents.BODY_ADDED,
                        SharedAuditEvents.COUNCIL_BODY_NAMED,
                        CouncilAuditEvents.CHAIR_ELECTED,
                        CouncilAuditEvents.CHAIR_ENDED,
                        CouncilAuditEvents.RULE_CHANGED,
                        CouncilAuditEvents.SEAT_ADDED,
                        CouncilAuditEvents.SEAT_GIVEN,
                        CouncilAuditEvents.SEAT_TAKEN,
                        CouncilAuditEvents.SUBSTITUTE_GIVEN,
                        CouncilAuditEvents.SUBSTITUTE_TAKEN,
                        CouncilAuditEvents.BODY_RENAMED,
                        CouncilAuditEvents.BODY_RETIRED,
                        CouncilAuditEvents.BODY_REINSTATED,
                        CouncilAuditEvents.SEAT_RENAMED,
                        CouncilAuditEvents.SEAT_TERM_CHANGED,
                        CouncilAuditEvents.SEAT_RETIRED)
                .retainedAs(DECISIONS)
                .page("/bodies/{id}")
                .linkedBy("body", 180, bodies::get)
                .shownOn(PageContent.list("/bodies", "body", "seat"))
                .shownOn(PageContent.list("/people", "seat"))
                .shownOn(PageContent.list("/audit/readers", "seat", "initiative", "account", "role", "token"))
                .shownOn(PageContent.known("/bodies/{id}/members", "SELECT '/bodies/' || :id", "seat"))
                .shownOn(this::seatsOfPerson)
                .comparedBy(this::comparisons));
    }

    /** Finds the people whom the page of a council lists today. */
    private static Searchable members(String table, String person) {
        String from = "person_view it JOIN %s t ON t.%s = it.id JOIN council_seat s ON s.id = t.seat"
                .formatted(table, person);
        return Searchable.of("council-member", from, "it.display_name", "/bodies/{s.body}#seats-title")
                .noting("s.institution || ' · ' || (SELECT name FROM council_body WHERE id = s.body)")
                .withoutInitiative()
                .onlyIf("t.since <= :today AND (t.until IS NULL OR t.until >= :today)")
                .visibleIf(scope -> "true");
    }

    /** The seats that the table or the audit log gives to the person. */
    private Optional<DisplayedRecords> seatsOfPerson(String page) {
        return PERSON_PAGE
                .thing(page)
                .map(UUID::toString)
                .map(person -> new DisplayedRecords(
                        streamsOfBodies(),
                        Set.of(SEAT),
                        it -> person.equals(it.trail()) || person.equals(it.table()),
                        true));
    }

    /** Includes the stream of a body that was deleted from its table. */
    private Set<AuditStream> streamsOfBodies() {
        return jdbc.sql(
                        "SELECT 'body:' || id FROM council_body UNION SELECT name FROM audit_stream WHERE starts_with(name, 'body:')")
                .query((row, n) -> new AuditStream(row.getString(1)))
                .set();
    }

    private List<Comparison> comparisons() {
        return List.of(
                // Other entries only repeat what the table held at their time.
                new Comparison(
                        SEAT,
                        Set.of(CouncilAuditEvents.SEAT_ADDED, CouncilAuditEvents.SEAT_RENAMED),
                        List.of(SEAT),
                        List.of(INSTITUTION, "sector"),
                        Match.LAST,
                        ofBody("SELECT id AS seat, body, institution, sector FROM council_seat")),
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SEAT_ADDED),
                                List.of(SEAT),
                                List.of("position", "firm"),
                                Match.COPY,
                                ofBody("SELECT id AS seat, body, position, firm FROM council_seat"))
                        .since("firm"),
                laterValue(
                        SEAT,
                        Set.of(CouncilAuditEvents.SEAT_ADDED, CouncilAuditEvents.SEAT_RETIRED),
                        BodyAuditWriter.RETIRED_ON,
                        "SELECT id AS seat, body, retired_on AS \"retiredOn\" FROM council_seat"),
                laterValue(
                        "body",
                        Set.of(
                                CouncilAuditEvents.BODY_ADDED,
                                CouncilAuditEvents.BODY_RETIRED,
                                CouncilAuditEvents.BODY_REINSTATED),
                        BodyAuditWriter.RETIRED_ON,
                        "SELECT id AS body, retired_on AS \"retiredOn\" FROM council_body"),
                laterValue(
                        "body",
                        Set.of(CouncilAuditEvents.BODY_ADDED, CouncilAuditEvents.BODY_RENAMED),
                        BodyAuditWriter.FORMER_NAMES,
                        "SELECT id AS body, former_names AS \"formerNames:json\" FROM council_body"),
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SEAT_GIVEN),
                                List.of(SEAT, "since"),
                                List.of("post"),
                                Match.COPY,
                                ofBody(
                                        "SELECT t.seat, t.since, t.post, s.body FROM council_tenure t JOIN council_seat s ON s.id = t.seat"))
                        .since("post"),
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SEAT_GIVEN, CouncilAuditEvents.SEAT_TERM_CHANGED),
                                List.of(SEAT, "since"),
                                List.of(BodyAuditWriter.TERM_ENDS),
                                Match.COPY,
                                ofBody(
                                        "SELECT t.seat, t.since, t.term_ends AS \"termEnds\", s.body FROM council_tenure t JOIN council_seat s ON s.id = t.seat"))
                        .since(BodyAuditWriter.TERM_ENDS),
                // the effective date of each version, as it was created
                new Comparison(
                                RULE,
                                Set.of(CouncilAuditEvents.BODY_ADDED, CouncilAuditEvents.RULE_CHANGED),
                                List.of("body", "version"),
                                List.of("from"),
                                Match.COPY,
                                ofBody("SELECT body, version, holds_from AS \"from\" FROM council_rule"))
                        .since("from"),
                // a tenure that ended before it began is cancelled entirely
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SEAT_GIVEN, CouncilAuditEvents.SEAT_TAKEN),
                                List.of(SEAT, "since"),
                                List.of("tenure"),
                                Match.LAST,
                                ofBody("""
                                        SELECT t.seat, t.since, t.holder AS tenure, s.body
                                        FROM council_tenure t JOIN council_seat s ON s.id = t.seat
                                        """))
                        .since("tenure"),
                new Comparison(
                        SEAT,
                        Set.of(CouncilAuditEvents.SUBSTITUTE_GIVEN),
                        List.of(SEAT, "since"),
                        List.of("substitute"),
                        Match.COPY,
                        ofBody("""
                                SELECT u.seat, u.since, u.person AS substitute, s.body
                                FROM council_substitute u JOIN council_seat s ON s.id = u.seat
                                """)),
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SUBSTITUTE_GIVEN, CouncilAuditEvents.SUBSTITUTE_TAKEN),
                                List.of(SEAT, "since"),
                                List.of("standIn", "standInUntil"),
                                Match.LAST,
                                ofBody("""
                                        SELECT u.seat, u.since, u.person AS "standIn", u.until AS "standInUntil", s.body
                                        FROM council_substitute u JOIN council_seat s ON s.id = u.seat
                                        """))
                        .since("standIn", "standInUntil"),
                // the last day of each tenure: deleting it would seat a former member again
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.SEAT_GIVEN, CouncilAuditEvents.SEAT_TAKEN),
                                List.of(SEAT, "since"),
                                List.of(UNTIL),
                                Match.COPY,
                                ofBody("""
                                        SELECT t.seat, t.since, t.until, s.body FROM council_tenure t JOIN council_seat s ON s.id = t.seat
                                        """),
                                (event, until) ->
                                        event.equals(CouncilAuditEvents.SEAT_GIVEN) || until == null ? UNTOLD : until)
                        .since(UNTIL),
                tenures(CouncilAuditEvents.SEAT_GIVEN, "since"),
                tenures(CouncilAuditEvents.SEAT_TAKEN, UNTIL),
                new Comparison(
                        SEAT,
                        Set.of(CouncilAuditEvents.CHAIR_ELECTED),
                        List.of("body", "since"),
                        List.of(SEAT, "round"),
                        Match.LAST,
                        ofBody("SELECT body, seat, since, round FROM council_chair WHERE round IS NOT NULL")),
                new Comparison(
                                SEAT,
                                Set.of(CouncilAuditEvents.CHAIR_ELECTED, CouncilAuditEvents.CHAIR_ENDED),
                                List.of("body", "since"),
                                List.of(UNTIL),
                                Match.COPY,
                                ofBody("SELECT body, since, until FROM council_chair"),
                                (event, until) -> until == null ? Comparison.NOTHING : until)
                        .since(UNTIL),
                new Comparison(
                                "body",
                                Set.of(CouncilAuditEvents.BODY_ADDED, CouncilAuditEvents.BODY_RENAMED),
                                List.of("body"),
                                List.of("name", "kind"),
                                Match.LAST,
                                ofBody("SELECT id AS body, name, kind FROM council_body"))
                        .since("name", "kind"),
                new Comparison(
                                "body",
                                Set.of(CouncilAuditEvents.BODY_ADDED),
                                List.of("body"),
                                List.of(ADVISED),
                                Match.COPY,
                                ofBody("SELECT id AS body, initiative AS \"" + ADVISED + "\" FROM council_body"),
                                Reading.named("initiative"))
                        .since(ADVISED),
                new Comparison(
                                RULE,
                                Set.of(CouncilAuditEvents.BODY_ADDED, CouncilAuditEvents.RULE_CHANGED),
                                List.of("body"),
                                List.of(RULE, "version", "from"),
                                Match.LAST,
                                ofBody("""
                                        SELECT body, rule AS "rule:json", version, holds_from AS "from" FROM council_rule r
                                        WHERE version = (SELECT max(version) FROM council_rule l WHERE l.body = r.body)
                                        """))
                        .since("version", "from"));
    }

    /**
     * A seat assigned and vacated on the same day leaves audit entries but no tenure.
     *
     * @param end which day to compare: the first or the last
     */
    private Comparison tenures(String event, String end) {
        return new Comparison(
                SEAT, Set.of(event), List.of(SEAT), List.of("holder", end), Match.SOME, ofBody("""
                        SELECT t.seat, t.holder, t.%1$s, s.body FROM council_tenure t JOIN council_seat s ON s.id = t.seat
                        WHERE t.%1$s IS NOT NULL ORDER BY t.since
                        """.formatted(end)));
    }

    /** A column that is null until an entry sets it. */
    private Comparison laterValue(String record, Set<String> events, String field, String query) {
        return new Comparison(
                        record,
                        events,
                        List.of(record),
                        List.of(field),
                        Match.COPY,
                        ofBody(query),
                        (event, value) -> value == null ? Comparison.NOTHING : value)
                .since(field);
    }

    private Rows ofBody(String query) {
        return rows.of("/bodies/{id}", "body", query);
    }
}
