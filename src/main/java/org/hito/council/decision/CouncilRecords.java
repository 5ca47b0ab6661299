package org.hito.council.decision;

import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.AUDITORS;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.EntryLinks;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.item.SubmittedDocuments;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares the record types of council voting (matters, voting rounds, ballots and decisions), and how they are
 * compared with the audit log to detect tampering.
 */
@Component
class CouncilRecords implements RecordDeclaration {

    /** How a ballot was cast, by audit event. */
    private static final Map<String, Way> WAYS = Map.ofEntries(
            Map.entry(CouncilAuditEvents.BALLOT_CAST, Way.OWN),
            Map.entry(CouncilAuditEvents.BALLOT_CHANGED, Way.OWN),
            Map.entry(CouncilAuditEvents.BALLOT_CAST_FOR, Way.OWN),
            Map.entry(CouncilAuditEvents.BALLOT_CHANGED_FOR, Way.OWN),
            Map.entry(CouncilAuditEvents.CHOICE_CAST, Way.OWN),
            Map.entry(CouncilAuditEvents.CHOICE_CHANGED, Way.OWN),
            Map.entry(CouncilAuditEvents.BALLOT_BY_HAND, Way.HAND),
            Map.entry(CouncilAuditEvents.CHOICE_BY_HAND, Way.HAND),
            Map.entry(CouncilAuditEvents.BALLOT_BY_PHONE, Way.PHONE),
            Map.entry(CouncilAuditEvents.BALLOT_BY_SILENCE, Way.SILENCE));

    private static final Set<String> CLOSED = Set.of(CouncilAuditEvents.ROUND_CLOSED);

    /** The status of a round after each audit event. */
    private static final Map<String, RoundStatus> ENDED = Map.of(
            CouncilAuditEvents.ROUND_OPENED,
            RoundStatus.OPEN,
            CouncilAuditEvents.ROUND_CLOSED,
            RoundStatus.CLOSED,
            CouncilAuditEvents.ROUND_LAPSED,
            RoundStatus.LAPSED,
            CouncilAuditEvents.ROUND_WITHOUT_QUORUM,
            RoundStatus.HELD,
            CouncilAuditEvents.ROUND_ADJOURNED,
            RoundStatus.HELD,
            CouncilAuditEvents.ROUND_WITHDRAWN,
            RoundStatus.WITHDRAWN,
            CouncilAuditEvents.QUESTION_TAKEN_BACK,
            RoundStatus.WITHDRAWN);

    private static final List<String> COUNTS = List.of("seats", "cast", "quorumNeeded");
    private static final String COUNTED = "counted";
    private static final String RESUMED = "resumedAt";
    private static final String BALLOT = "ballot";
    private static final String RESOLUTION = "resolution";
    private static final String ROUND = "round";
    private static final String PAPERS = "papers";
    private static final String SECRECY = "secret";
    private static final List<String> ASKED = List.of(
            "body",
            "choice",
            "parties",
            "itemKind",
            "matterType",
            "matterSubject",
            "phase",
            "aboutProject",
            "onlyInSession",
            "submission",
            "supersedes",
            "submitter",
            "submittedAt");
    private static final String AS_ASKED =
            "i.choice AS \"choice:json\", i.parties AS \"parties:json\", i.kind AS \"itemKind\", i.type AS \"matterType\", i.subject AS \"matterSubject\", i.phase, i.project AS \"aboutProject\", i.only_in_session AS \"onlyInSession\", i.submission, i.supersedes, i.submitter, i.submitted_at AS \"submittedAt\", ";
    private static final List<String> SEAT_OF_ROUND = List.of(ROUND, "seat");
    private static final List<String> SAID = List.of("vote", "grounds", "conditions", "steps");
    private static final List<String> MARKED = List.of("marked");
    private static final List<String> GIVEN = List.of("castBy", "castAt", "changedAt");
    private static final String DEADLINE = "deadline";
    private static final String UNTIL = "until";

    /**
     * True if the session to which the vote was adjourned has been rescheduled since; the round's reason names the session's
     * time.
     */
    private static final String MOVED = """
            EXISTS (SELECT 1 FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE e.stream = 'body:' || i.body
              AND e.event IN ('council.session-moved', 'council.session-relocated') AND audit_readable(v.data) ->> 'session' = r.put_off_to::text)""";

    private static final String OF_ROUND = " FROM council_round r JOIN council_item i ON i.id = r.item ";
    private static final String BALLOTS = """
            b.seat, b.vote, b.person AS "castBy", b.cast_at AS "castAt", b.changed_at AS "changedAt", b.way, b.grounds, b.conditions AS "conditions:json", b.chosen AS "marked:json", b.steps AS "steps:json", b.withdrawn_at, i.initiative, i.body
            FROM council_ballot b JOIN council_round r ON r.id = b.round JOIN council_item i ON i.id = r.item
            """;

    /**
     * A ballot carried over when a written vote resumed has the timestamps of the round in which it was first cast, and that
     * round's audit entry records it.
     */
    private static final String TAKEN_OVER = """
            JOIN LATERAL (SELECT f.id AS first FROM council_round f JOIN council_ballot o ON o.round = f.id
              WHERE f.item = r.item AND f.number < r.number AND f.put_off_to IS NOT NULL
                AND o.seat = b.seat AND o.cast_at = b.cast_at AND o.changed_at IS NOT DISTINCT FROM b.changed_at
              ORDER BY f.number LIMIT 1) kept ON true
            """;

    private static final String ROUNDS_OF_BODY = """
            SELECT '/rounds/' || r.id FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.body = :id
            """;

    private final AuditedRows rows;
    private final RoundList roundList;
    private final RoundAccess access;
    private final ItemVisibilitySql visibility;

    CouncilRecords(AuditedRows rows, RoundList roundList, RoundAccess access, ItemVisibilitySql visibility) {
        this.rows = rows;
        this.roundList = roundList;
        this.access = access;
        this.visibility = visibility;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("item", "council_item")
                        .comparedAs("question")
                        .notCompared("planned reviews of decisions", "They are reminders and decide nothing.")
                        .parts("council_review")
                        .readableBy(READERS)
                        .events(
                                CouncilAuditEvents.ITEM_SUBMITTED,
                                CouncilAuditEvents.REVIEW_DONE,
                                CouncilAuditEvents.REVIEW_DUE,
                                CouncilAuditEvents.REVIEW_PLANNED)
                        .retainedAs(DECISIONS)
                        .address("/items/{id}")
                        .titledBy("title"),
                RecordType.of("ballot", "council_ballot")
                        .comparedAs("ballot")
                        .notCompared(
                                "the notes of votes by phone, and secret ballots while their vote is open",
                                "The ballot of a vote by phone is compared. A secret ballot is never logged; its "
                                        + "count is.")
                        .parts("council_phoned_vote", "council_sealed_vote")
                        .readableBy(ReadRule.BALLOT)
                        .events(
                                CouncilAuditEvents.BALLOT_BY_HAND,
                                CouncilAuditEvents.BALLOT_BY_PHONE,
                                CouncilAuditEvents.BALLOT_BY_SILENCE,
                                CouncilAuditEvents.BALLOT_CAST_FOR,
                                CouncilAuditEvents.BALLOT_CAST,
                                CouncilAuditEvents.BALLOT_CHANGED_FOR,
                                CouncilAuditEvents.BALLOT_CHANGED,
                                CouncilAuditEvents.BALLOTS_KEPT,
                                CouncilAuditEvents.CHOICE_BY_HAND,
                                CouncilAuditEvents.CHOICE_CAST,
                                CouncilAuditEvents.CHOICE_CHANGED,
                                CouncilAuditEvents.SECRET_BALLOT_CAST,
                                CouncilAuditEvents.VOTE_PHONED_AGAIN,
                                CouncilAuditEvents.VOTE_PHONED_OBJECTED,
                                CouncilAuditEvents.VOTE_PHONED_TOLD,
                                CouncilAuditEvents.VOTE_PHONED)
                        .retainedAs(DECISIONS),
                // An export is no decision, so the law retains no name in it.
                RecordType.withoutTable("decision-export").events(AUDITORS, CouncilAuditEvents.DECISIONS_EXPORTED),
                RecordType.of("round", "council_round")
                        .liveTable(DecisionLiveTable.of(visibility))
                        .notSearchable("Finder adds decisions to the results from RoundList.find")
                        .parts("council_vote_asked", "council_shared_decision")
                        .readableBy(READERS)
                        .events(
                                CouncilAuditEvents.CANDIDATE_WITHDRAWN,
                                CouncilAuditEvents.CONSENT_ASKED,
                                CouncilAuditEvents.CONSENT_REFUSED,
                                CouncilAuditEvents.DEADLINE_MOVED,
                                CouncilAuditEvents.DEADLINE_SET,
                                CouncilAuditEvents.DECISION_REOPENED,
                                CouncilAuditEvents.DECISION_SHARED,
                                CouncilAuditEvents.OPEN_VOTE_ASKED,
                                CouncilAuditEvents.QUESTION_TAKEN_BACK,
                                CouncilAuditEvents.ROUND_ADJOURNED,
                                CouncilAuditEvents.ROUND_CALLED_AGAIN,
                                CouncilAuditEvents.ROUND_CLOSED,
                                CouncilAuditEvents.ROUND_LAPSED,
                                CouncilAuditEvents.ROUND_OPENED,
                                CouncilAuditEvents.ROUND_RESUMED,
                                CouncilAuditEvents.ROUND_WITHDRAWN,
                                CouncilAuditEvents.ROUND_WITHOUT_QUORUM,
                                CouncilAuditEvents.SECRET_VOTE_ASKED,
                                CouncilAuditEvents.SECRET_VOTES_UNREADABLE,
                                CouncilAuditEvents.VOTERS_REMINDED)
                        .with(voteEvents())
                        .processes(READERS, "council-approval")
                        .retainedAs(DECISIONS)
                        .ownedBy("(SELECT initiative FROM council_item WHERE id = it.item)")
                        .page("/rounds/{id}")
                        .page("/decisions/{id}")
                        .listedOn("/initiatives/{id}/council")
                        .linkedBy(this::roundOf, 30, access::visible)
                        .shownOn(PageContent.compared("/rounds/{id}", """
                                SELECT coalesce('initiative:' || i.initiative, 'body:' || i.body), i.id::text
                                FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = :id
                                """))
                        .shownOn(PageContent.initiative("/initiatives/{id}", "resolution"))
                        .shownOn(PageContent.initiative("/initiatives/{id}/council", "resolution"))
                        .shownOn(PageContent.list("/decisions", "resolution", "ballot"))
                        .shownOn(PageContent.known("/bodies/{id}", ROUNDS_OF_BODY, "resolution"))
                        .shownOn(PageContent.known("/bodies/{id}/members", ROUNDS_OF_BODY, "ballot", "recusal"))
                        .comparedBy(this::comparisons));
    }

    private PublishedEvents voteEvents() {
        return PublishedEvents.of("vote", "/rounds/{round}", "round")
                .on("opened", CouncilAuditEvents.ROUND_OPENED)
                .on("closed", CouncilAuditEvents.ROUND_CLOSED)
                .on(
                        "undecided",
                        CouncilAuditEvents.ROUND_LAPSED,
                        CouncilAuditEvents.ROUND_WITHOUT_QUORUM,
                        CouncilAuditEvents.ROUND_ADJOURNED,
                        CouncilAuditEvents.ROUND_WITHDRAWN,
                        CouncilAuditEvents.QUESTION_TAKEN_BACK)
                .visibleIf("council_round", scope -> {
                    scope.bind(visibility::bind);
                    return "(SELECT %s FROM council_item i WHERE i.id = it.item)"
                            .formatted(ItemVisibilitySql.visibleCondition("it.id", ""));
                });
    }

    /** An entry that names only an item links to the item's latest round. */
    private Optional<UUID> roundOf(HistoryEntry entry) {
        return EntryLinks.id(entry, "round")
                .or(() -> EntryLinks.id(entry, "item").flatMap(roundList::last).map(Round::id));
    }

    private List<Comparison> comparisons() {
        return List.of(
                ballots(CouncilAuditWriter.CAST, SAID, LAST, cast("i.choice IS NULL")),
                ballots(CouncilAuditWriter.CAST, SAID, COPY, carriedOver("i.choice IS NULL")),
                new Comparison(
                        BALLOT,
                        WAYS.keySet(),
                        SEAT_OF_ROUND,
                        List.of("way"),
                        COPY,
                        cast("b.way IS NOT NULL"),
                        (event, value) -> String.valueOf(WAYS.get(event))),
                ballots(CouncilAuditWriter.CHOSEN, MARKED, LAST, cast("i.choice IS NOT NULL")),
                ballots(CouncilAuditWriter.CHOSEN, MARKED, COPY, carriedOver("i.choice IS NOT NULL")),
                new Comparison(
                        RESOLUTION,
                        Set.of(CouncilAuditEvents.DECISION_SHARED),
                        List.of(ROUND),
                        List.of(ShareDecision.SHARED_WITH),
                        LAST,
                        ofRound(
                                "SELECT s.round, to_json(s.initiatives)::text AS \"sharedWith:json\", i.initiative, i.body"
                                        + OF_ROUND + "JOIN council_shared_decision s ON s.round = r.id")),
                new Comparison(
                        "withdrawn-ballot",
                        Set.of(
                                CouncilAuditEvents.RECUSAL_DECLARED,
                                CouncilAuditEvents.RECUSAL_OF_DIRECTOR,
                                CouncilAuditEvents.RECUSAL_UPHELD),
                        SEAT_OF_ROUND,
                        List.of("withdrawn"),
                        LAST,
                        ofRound("SELECT b.round, " + BALLOTS + " WHERE b.vote IS NOT NULL", CouncilRecords::withdrawn)),
                // for a secret vote, the tables store who cast a ballot
                new Comparison(
                                BALLOT,
                                Set.of(CouncilAuditEvents.SECRET_BALLOT_CAST),
                                SEAT_OF_ROUND,
                                List.of("person", "castAt"),
                                LAST,
                                ofRound("SELECT b.round, b.person, " + BALLOTS + " WHERE b.vote IS NULL"))
                        .since("castAt"),
                // and, anonymously, the votes, so that they can be recounted
                new Comparison(
                        "secret-votes",
                        CLOSED,
                        List.of(ROUND),
                        List.of("secretVotes", "secretGrounds", "secretSteps"),
                        LAST,
                        ofRound(
                                """
                                SELECT r.id AS round, r.secret_votes AS "secretVotes:json", r.secret_grounds AS "secretGrounds:json",
                                  r.secret_steps AS "secretSteps:json",
                                  i.initiative, i.body
                                """
                                        + OF_ROUND
                                        + "WHERE r.secret_votes IS NOT NULL OR r.secret_grounds IS NOT NULL OR r.secret_steps IS NOT NULL")),
                new Comparison(
                        RESOLUTION,
                        CLOSED,
                        List.of(ROUND),
                        List.of("outcome", "tally"),
                        LAST,
                        ofRound("""
                                SELECT r.id AS round, r.outcome, CASE WHEN r.status IN ('OPEN', 'CLOSED') THEN r.tally END AS "tally:json",
                                  i.initiative, i.body
                                """ + OF_ROUND, CouncilRecords::retainCounts)),
                new Comparison(
                                RESOLUTION,
                                CLOSED,
                                List.of(ROUND),
                                List.of(COUNTED),
                                COPY,
                                ofRound(
                                        "SELECT r.id AS round, r.tally AS \"counted:json\", i.initiative, i.body"
                                                + OF_ROUND + "WHERE r.status = 'CLOSED'",
                                        CouncilRecords::removeCounts))
                        .since(COUNTED),
                new Comparison(
                                RESOLUTION,
                                Set.of(CouncilAuditEvents.ROUND_RESUMED),
                                List.of(ROUND),
                                List.of(RESUMED),
                                COPY,
                                ofRound("SELECT r.id AS round, r.resumed_at AS \"resumedAt\", i.initiative, i.body"
                                        + OF_ROUND))
                        .since(RESUMED)
                        .alwaysEntered(),
                new Comparison(
                        RESOLUTION,
                        ENDED.keySet(),
                        List.of(ROUND),
                        List.of(STATUS),
                        LAST,
                        ofRound("SELECT r.id AS round, r.status, i.initiative, i.body" + OF_ROUND),
                        (event, value) -> String.valueOf(ENDED.get(event))),
                new Comparison(
                                RESOLUTION,
                                ENDED.keySet(),
                                List.of(ROUND),
                                List.of("closedAt", "endedBy"),
                                LAST,
                                ofRound("""
                                        SELECT r.id AS round, r.closed_at AS "closedAt", r.ended_by AS "endedBy", i.initiative, i.body
                                        """ + OF_ROUND),
                                (event, end) -> end != null
                                        ? end
                                        : event.equals(CouncilAuditEvents.ROUND_OPENED) ? NOTHING : UNTOLD)
                        .since("closedAt", "endedBy"),
                // the reason of a round adjourned to a session names the session's time, which may change
                new Comparison(
                        RESOLUTION,
                        ENDED.keySet(),
                        List.of(ROUND),
                        List.of("grounds"),
                        COPY,
                        ofRound("SELECT r.id AS round, r.grounds, i.initiative, i.body" + OF_ROUND
                                + "WHERE r.put_off_to IS NULL OR r.status <> 'HELD' OR NOT " + MOVED)),
                new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.ROUND_OPENED),
                        List.of(ROUND),
                        List.of("title", "textHash", "rule"),
                        LAST,
                        ofRound("""
                                SELECT r.id AS round, i.title, encode(sha256(convert_to(r.text, 'UTF8')), 'hex') AS "textHash", r.rule AS "rule:json",
                                  i.initiative, i.body
                                """ + OF_ROUND)),
                new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.ROUND_OPENED),
                        List.of(ROUND),
                        List.of("number", "openedAt", "inSession", "secondCall", "ruleVersion"),
                        LAST,
                        ofRound("""
                                SELECT r.id AS round, r.number, r.opened_at AS "openedAt", r.in_session AS "inSession",
                                  r.second_call AS "secondCall", r.rule_version AS "ruleVersion", i.initiative, i.body
                                """ + OF_ROUND)),
                new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.ROUND_OPENED),
                        List.of(ROUND),
                        List.of(SECRECY),
                        COPY,
                        ofRound("SELECT r.id AS round, r.secret, i.initiative, i.body" + OF_ROUND),
                        (event, secret) -> secret == null ? false : secret),
                new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.CANDIDATE_WITHDRAWN),
                        List.of(ROUND),
                        List.of("withdrawnOptions"),
                        COPY,
                        ofRound(
                                "SELECT r.id AS round, r.withdrawn_options AS \"withdrawnOptions:json\", i.initiative, i.body"
                                        + OF_ROUND)),
                // the text of each round must equal the text of its matter
                new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.ROUND_OPENED),
                        List.of(ROUND),
                        List.of("textHash"),
                        COPY,
                        ofRound("""
                                SELECT r.id AS round, encode(sha256(convert_to(i.text, 'UTF8')), 'hex') AS "textHash", i.initiative, i.body
                                """ + OF_ROUND + "WHERE i.text <> r.text")),
                new Comparison(
                        "question",
                        Set.of(
                                CouncilAuditEvents.ROUND_OPENED,
                                CouncilAuditEvents.DEADLINE_SET,
                                CouncilAuditEvents.DEADLINE_MOVED),
                        List.of(ROUND),
                        List.of(DEADLINE),
                        COPY,
                        ofRound("SELECT r.id AS round, r.deadline, i.initiative, i.body" + OF_ROUND
                                + "WHERE NOT r.in_session")),
                new Comparison(
                                "question",
                                Set.of(
                                        CouncilAuditEvents.ROUND_OPENED,
                                        CouncilAuditEvents.DEADLINE_SET,
                                        CouncilAuditEvents.DEADLINE_MOVED,
                                        CouncilAuditEvents.CONSENT_ASKED,
                                        CouncilAuditEvents.CONSENT_REFUSED),
                                List.of(ROUND),
                                List.of(DEADLINE),
                                COPY,
                                ofRound("SELECT r.id AS round, r.deadline, i.initiative, i.body" + OF_ROUND
                                        + "WHERE r.in_session"),
                                new InSessionDeadline())
                        .since(DEADLINE),
                new Comparison(
                                "question",
                                Set.of(CouncilAuditEvents.CONSENT_ASKED, CouncilAuditEvents.CONSENT_REFUSED),
                                List.of(ROUND),
                                List.of(UNTIL),
                                COPY,
                                ofRound("SELECT r.id AS round, r.consent_until AS until, i.initiative, i.body"
                                        + OF_ROUND),
                                (event, until) -> event.equals(CouncilAuditEvents.CONSENT_REFUSED) ? NOTHING : until)
                        .since(UNTIL)
                        .alwaysEntered(),
                items(
                        List.of(PAPERS),
                        rows.of(
                                "/rounds/{id}",
                                ROUND,
                                "SELECT r.id AS round, i.id AS item, i.papers AS \"papers:json\", " + AS_ASKED
                                        + "i.initiative, i.body"
                                        + OF_ROUND,
                                CouncilRecords::normaliseDocuments)),
                items(
                        List.of("title", PAPERS),
                        rows.unshown(
                                "/bodies/{id}", "body", """
                        SELECT i.id AS item, i.title, i.papers AS "papers:json", %s i.initiative, i.body FROM council_item i
                        WHERE i.id IN (SELECT id FROM council_item its WHERE NOT EXISTS (SELECT 1 FROM council_round r WHERE r.item = its.id))
                        """.formatted(AS_ASKED), CouncilRecords::normaliseDocuments)),
                new Comparison(
                        "question",
                        Set.of(
                                CouncilAuditEvents.ITEM_SUBMITTED,
                                CouncilAuditEvents.SECRET_VOTE_ASKED,
                                CouncilAuditEvents.OPEN_VOTE_ASKED),
                        List.of("item"),
                        List.of(SECRECY),
                        COPY,
                        ofRound("SELECT r.id AS round, i.id AS item, i.secret, i.initiative, i.body" + OF_ROUND),
                        (event, secret) ->
                                secret == null ? event.equals(CouncilAuditEvents.SECRET_VOTE_ASKED) : secret),
                new Comparison(
                                RESOLUTION,
                                Set.of(CouncilAuditEvents.ROUND_ADJOURNED),
                                List.of(ROUND),
                                List.of(UNTIL),
                                COPY,
                                // a round that now waits for a session no longer has a date
                                ofRound(
                                        "SELECT r.id AS round, r.adjourned_until AS until, i.initiative, i.body"
                                                + OF_ROUND
                                                + "WHERE r.adjourned_until IS NOT NULL OR r.item NOT IN (SELECT item FROM council_session_point)"))
                        .since(UNTIL)
                        .alwaysEntered(),
                new Comparison(
                                RESOLUTION,
                                Set.of(CouncilAuditEvents.ROUND_ADJOURNED),
                                List.of(ROUND),
                                List.of("session"),
                                COPY,
                                ofRound("SELECT r.id AS round, r.put_off_to AS session, i.initiative, i.body"
                                        + OF_ROUND))
                        .since("session")
                        .alwaysEntered());
    }

    private static void normaliseDocuments(Map<String, @Nullable Object> item) {
        item.put(PAPERS, SubmittedDocuments.fromStored(item.get(PAPERS)));
    }

    /**
     * Compares matters. A matter is shown by each of its rounds, whose first entry repeats the title, or by its body while
     * it has no round yet.
     */
    private static Comparison items(List<String> fields, Rows itemRows) {
        return new Comparison(
                        "question",
                        Set.of(CouncilAuditEvents.ITEM_SUBMITTED),
                        List.of("item"),
                        Stream.concat(fields.stream(), ASKED.stream()).toList(),
                        COPY,
                        itemRows)
                .since(PAPERS)
                .since(ASKED.toArray(String[]::new));
    }

    private static Comparison ballots(Set<String> events, List<String> ballotFields, Match match, Rows rows) {
        List<String> fields =
                Stream.concat(ballotFields.stream(), GIVEN.stream()).toList();
        return new Comparison(BALLOT, events, SEAT_OF_ROUND, fields, match, rows).since(GIVEN.toArray(String[]::new));
    }

    private Rows cast(String which) {
        return ofRound("SELECT b.round, " + BALLOTS + " LEFT " + TAKEN_OVER + " WHERE b.vote IS NOT NULL AND " + which
                + " AND kept.first IS NULL");
    }

    /** The ballots that a round carried over from the previous round. */
    private Rows carriedOver(String which) {
        return rows.of(
                "/rounds/{id}",
                "shown",
                "SELECT b.round AS shown, kept.first AS round, " + BALLOTS + TAKEN_OVER
                        + " WHERE b.vote IS NOT NULL AND " + which);
    }

    private Rows ofRound(String query) {
        return ofRound(query, values -> {});
    }

    private Rows ofRound(String query, java.util.function.Consumer<Map<String, @Nullable Object>> derive) {
        return rows.of("/rounds/{id}", ROUND, query, derive);
    }

    /**
     * Reads the deadline of a vote in a session. Asking for consent shortens it to the objection period; an objection
     * restores a deadline of days.
     */
    private static final class InSessionDeadline implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            return logged == null ? UNTOLD : logged;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return event.equals(CouncilAuditEvents.CONSENT_ASKED) ? UNTIL : field;
        }
    }

    private static void withdrawn(Map<String, @Nullable Object> ballot) {
        Map<String, @Nullable Object> ballotFields = new LinkedHashMap<>();
        SAID.forEach(it -> ballotFields.put(it, ballot.get(it)));
        // the audit entry has steps only if the ballot named some
        ballotFields.remove("steps", null);
        ballot.put("withdrawn", ballot.get("withdrawn_at") == null ? null : ballotFields);
    }

    /** Reduces the tally to the fields other than the counts, which say how the count was interpreted. */
    private static void removeCounts(Map<String, @Nullable Object> round) {
        if (round.get(COUNTED) instanceof Map<?, ?> tally) {
            Map<Object, @Nullable Object> rest = new LinkedHashMap<>(tally);
            rest.keySet().removeAll(COUNTS);
            rest.remove("votes");
            round.put(COUNTED, rest);
        }
    }

    /** Reduces the stored tally to its counts. */
    private static void retainCounts(Map<String, @Nullable Object> round) {
        if (round.get("tally") instanceof Map<?, ?> tally) {
            Map<String, @Nullable Object> counts = new LinkedHashMap<>();
            COUNTS.forEach(it -> counts.put(it, tally.get(it)));
            if (tally.get("votes") instanceof Map<?, ?> votes) {
                votes.forEach((vote, count) -> counts.put(String.valueOf(vote), count));
            }
            round.put("tally", counts);
        }
    }
}
