package org.hito.council.round.roll;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.BALLOT;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.RecusalKind;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares how the voter roll of a council vote is audited and retained. The roll lists the seats at the opening of the
 * vote, and which of them are recused for a conflict of interest.
 */
@Component
class RollRecords implements RecordDeclaration {

    private static final String RECUSAL = "recusal";
    private static final String ROUND = "round";
    private static final String ROLL = "roll";
    private static final String ATTENDING = "attending";
    private static final String SEAT = "seat";
    private static final String SUBSTITUTES = "seatSubstitutes";
    private static final String CLAIM = "claim";
    private static final String GROUNDS = "grounds";
    private static final String REASONS = "reasons";
    private static final List<String> FROZEN = List.of("institution", "position", "holder", "interested", RECUSAL);

    private static final Map<String, RecusalKind> RECUSED = Map.of(
            CouncilAuditEvents.RECUSAL_DECLARED,
            RecusalKind.DECLARED,
            CouncilAuditEvents.RECUSAL_OF_DIRECTOR,
            RecusalKind.OWN_ITEM,
            CouncilAuditEvents.RECUSAL_UPHELD,
            RecusalKind.CLAIMED);

    private static final String OF_ROUND = """
            FROM council_round r JOIN council_item i ON i.id = r.item LEFT JOIN council_round f ON f.item = r.item AND f.number = r.number - 1
            """;

    /**
     * True if a seat was already recused when the round began. A resumed written vote has the opening time of the previous
     * round, but really began when that round was resumed.
     */
    private static final String FROM_THE_START = """
            coalesce(s.recused_at < greatest(r.opened_at, f.resumed_at)
              OR s.recused_at = greatest(r.opened_at, f.resumed_at) AND s.recusal = 'OWN_ITEM', true)
            """;

    private final AuditedRows rows;

    RollRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("roll", "council_round_seat")
                .parts("council_recusal_claim", "council_conflict")
                .readableBy(BALLOT)
                .events(
                        CouncilAuditEvents.ATTENDANCE_NOTED,
                        CouncilAuditEvents.CONFLICT_DECLARED,
                        CouncilAuditEvents.RECUSAL_CLAIMED,
                        CouncilAuditEvents.RECUSAL_DECLARED,
                        CouncilAuditEvents.RECUSAL_DISMISSED,
                        CouncilAuditEvents.RECUSAL_OF_DIRECTOR,
                        CouncilAuditEvents.RECUSAL_UPHELD,
                        CouncilAuditEvents.ROLL_CHANGED)
                .retainedAs(DECISIONS)
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        ROLL,
                        Set.of(CouncilAuditEvents.ROUND_OPENED),
                        List.of(ROUND),
                        List.of(ROLL),
                        Match.LAST,
                        ofRound("""
                                SELECT r.id AS round, i.initiative, i.body, coalesce(jsonb_object_agg(s.seat, jsonb_build_object('institution',
                                    s.institution, 'position', s.position, 'holder', coalesce(s.first_holder, s.holder), 'interested', s.interested, 'recusal',
                                    CASE WHEN %s THEN s.recusal END)) FILTER (WHERE s.seat IS NOT NULL), '{}') AS "roll:json"
                                %s LEFT JOIN council_round_seat s ON s.round = r.id GROUP BY r.id, i.initiative, i.body
                                """.formatted(FROM_THE_START, OF_ROUND)),
                        (event, roll) -> frozen(roll)),
                new Comparison(
                                ROLL,
                                Set.of(CouncilAuditEvents.ROUND_OPENED),
                                List.of(ROUND),
                                List.of("sectors"),
                                Match.COPY,
                                ofRound("""
                                        SELECT r.id AS round, i.initiative, i.body, (SELECT coalesce(jsonb_agg(s.sector ORDER BY s.seat::text COLLATE "C"), '[]')
                                          FROM council_round_seat s WHERE s.round = r.id) AS "sectors:json"
                                        FROM council_round r JOIN council_item i ON i.id = r.item
                                        """))
                        .since("sectors"),
                new Comparison(
                        ROLL,
                        Set.of(CouncilAuditEvents.ATTENDANCE_NOTED),
                        List.of(ROUND),
                        List.of(ATTENDING),
                        Match.COPY,
                        ofRound("""
                                SELECT r.id AS round, i.initiative, i.body, (SELECT jsonb_agg(s.institution ORDER BY s.institution COLLATE "C")
                                  FROM council_round_seat s WHERE s.round = r.id AND s.attending) AS "attending:json"
                                FROM council_round r JOIN council_item i ON i.id = r.item
                                """),
                        (event, attending) -> inOrder(attending)),
                new Comparison(
                        ROLL,
                        Set.of(CouncilAuditEvents.ROLL_CHANGED),
                        List.of(ROUND, SEAT),
                        List.of("holder", "vacated"),
                        Match.LAST,
                        ofRound("""
                                SELECT s.round, s.seat, s.holder, s.vacated, i.initiative, i.body
                                FROM council_round_seat s JOIN council_round r ON r.id = s.round JOIN council_item i ON i.id = r.item
                                WHERE s.first_holder IS NOT NULL OR s.vacated
                                """)),
                // substitutes may change until the vote ends
                new Comparison(
                                ROLL,
                                Set.of(CouncilAuditEvents.ROUND_CLOSED),
                                List.of(ROUND),
                                List.of(SUBSTITUTES),
                                Match.COPY,
                                ofRound("""
                                        SELECT r.id AS round, i.initiative, i.body, (SELECT coalesce(jsonb_agg(s.seat || ' ' || s.substitute
                                            ORDER BY s.seat::text COLLATE "C"), '[]')
                                          FROM council_round_seat s WHERE s.round = r.id AND s.substitute IS NOT NULL) AS "seatSubstitutes:json"
                                        FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.status = 'CLOSED'
                                        """))
                        .since(SUBSTITUTES),
                new Comparison(
                                RECUSAL,
                                RECUSED.keySet(),
                                List.of(ROUND, SEAT),
                                List.of(STATUS, GROUNDS, "recusedAt"),
                                Match.LAST,
                                ofRound("""
                                        SELECT s.round, s.seat, s.recusal AS status, s.grounds, s.recused_at AS "recusedAt", i.initiative, i.body
                                        %s JOIN council_round_seat s ON s.round = r.id WHERE s.recusal IS NOT NULL AND NOT %s
                                        """.formatted(OF_ROUND, FROM_THE_START)),
                                new Recusals())
                        .since("recusedAt"),
                new Comparison(
                        RECUSAL,
                        Set.of(CouncilAuditEvents.CONFLICT_DECLARED),
                        List.of("item", "holder", "number"),
                        List.of(GROUNDS, "recusedAt", "substitute"),
                        Match.LAST,
                        rows.of("/bodies/{id}", "body", """
                                SELECT c.item, c.holder, c.after_round AS number, c.substitute, c.grounds, c.recused_at AS "recusedAt",
                                  i.initiative, i.body
                                FROM council_conflict c JOIN council_item i ON i.id = c.item
                                """)),
                // a seat that may vote must have no recusal reason or time
                new Comparison(
                        RECUSAL,
                        RECUSED.keySet(),
                        List.of(ROUND, SEAT),
                        List.of(GROUNDS, "recusedAt"),
                        Match.COPY,
                        ofRound("""
                                SELECT s.round, s.seat, s.grounds, s.recused_at AS "recusedAt", i.initiative, i.body
                                FROM council_round_seat s JOIN council_round r ON r.id = s.round JOIN council_item i ON i.id = r.item
                                WHERE s.recusal IS NULL
                                """),
                        (event, value) -> null),
                new Comparison(
                        RECUSAL,
                        Set.of(CouncilAuditEvents.RECUSAL_CLAIMED),
                        List.of(ROUND, CLAIM),
                        List.of(GROUNDS, AUTHOR),
                        Match.LAST,
                        claims("c.grounds, c.claimed_by AS actor", "")),
                new Comparison(
                        RECUSAL,
                        Set.of(CouncilAuditEvents.RECUSAL_UPHELD, CouncilAuditEvents.RECUSAL_DISMISSED),
                        List.of(ROUND, CLAIM),
                        List.of(STATUS, REASONS, AUTHOR),
                        Match.LAST,
                        claims(
                                "c.upheld::text AS status, c.reasons, c.ruled_by AS actor",
                                "WHERE c.ruled_at IS NOT NULL"),
                        (event, value) -> event.equals(value)
                                ? String.valueOf(event.equals(CouncilAuditEvents.RECUSAL_UPHELD))
                                : value));
    }

    private static @Nullable Object inOrder(@Nullable Object attending) {
        return attending instanceof List<?> institutions && !institutions.isEmpty()
                ? institutions.stream().map(String::valueOf).sorted().toList()
                : null;
    }

    /** Reads recusal entries. For an upheld claim, the reason is the chair's ruling. */
    private static final class Recusals implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return event.equals(value) ? String.valueOf(RECUSED.get(event)) : value;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals(GROUNDS) && event.equals(CouncilAuditEvents.RECUSAL_UPHELD) ? REASONS : field;
        }
    }

    private Rows claims(String values, String which) {
        return ofRound("SELECT c.id AS claim, c.round, i.initiative, i.body, " + values
                + " FROM council_recusal_claim c JOIN council_round r ON r.id = c.round JOIN council_item i ON i.id = r.item "
                + which);
    }

    private Rows ofRound(String query) {
        return rows.of("/rounds/{id}", ROUND, query);
    }

    /** Returns the roll's fixed fields by seat; the other fields may change while the round is open. */
    private static Map<String, @Nullable Object> frozen(@Nullable Object roll) {
        Map<String, @Nullable Object> frozen = new LinkedHashMap<>();
        if (roll instanceof List<?> seats) {
            for (Object seat : seats) {
                if (seat instanceof Map<?, ?> values) {
                    Map<String, @Nullable Object> kept = new LinkedHashMap<>();
                    FROZEN.forEach(it -> kept.put(it, values.get(it)));
                    frozen.put(String.valueOf(values.get(SEAT)), kept);
                }
            }
        }
        return frozen;
    }
}
