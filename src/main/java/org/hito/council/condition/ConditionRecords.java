package org.hito.council.condition;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.TEAM;
import static org.hito.audit.record.ReadRule.UNLESS_RECUSED;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.ConditionStatus;
import org.springframework.stereotype.Component;

/**
 * Declares how the conditions that councils attach to approvals are audited, searched and reported. The tamper check
 * derives a condition's expected status from its latest audit event.
 */
@Component
class ConditionRecords implements RecordDeclaration {

    private static final String CONDITION = "condition";
    private static final List<String> SHOWN = List.of("shown", "documents", "shownAt");
    private static final List<String> NAMED = List.of("round", "text");

    /** The status that each event gives a condition. An open condition may also have lapsed; see {@link #TIME}. */
    private static final Map<String, ConditionStatus> MOVED = Map.of(
            CouncilAuditEvents.CONDITION_SET,
            ConditionStatus.OPEN,
            CouncilAuditEvents.CONDITION_REINSTATED,
            ConditionStatus.OPEN,
            CouncilAuditEvents.CONDITION_SENT_BACK,
            ConditionStatus.OPEN,
            CouncilAuditEvents.CONDITION_SHOWN,
            ConditionStatus.SHOWN,
            CouncilAuditEvents.CONDITION_MET,
            ConditionStatus.MET,
            CouncilAuditEvents.CONDITION_MET_LATE,
            ConditionStatus.MET,
            CouncilAuditEvents.CONDITION_WAIVED,
            ConditionStatus.WAIVED,
            CouncilAuditEvents.CONDITION_WAIVED_BY_BODY,
            ConditionStatus.WAIVED,
            CouncilAuditEvents.CONDITION_DROPPED,
            ConditionStatus.DROPPED,
            CouncilAuditEvents.CONDITION_OVERTAKEN,
            ConditionStatus.DROPPED);

    /** A lapsed condition stays lapsed until the body extends it, even if it is met late. */
    private static final Map<String, ConditionStatus> TIME = Map.of(
            CouncilAuditEvents.CONDITION_SET,
            ConditionStatus.OPEN,
            CouncilAuditEvents.CONDITION_LAPSED,
            ConditionStatus.LAPSED,
            CouncilAuditEvents.CONDITION_EXTENDED_BY_BODY,
            ConditionStatus.OPEN);

    /** The events that end a condition or reopen it. */
    private static final Set<String> ENDED =
            Stream.concat(MOVED.keySet().stream(), TIME.keySet().stream()).collect(Collectors.toUnmodifiableSet());

    private static final Set<String> BY_PERSON = Set.of(
            CouncilAuditEvents.CONDITION_MET,
            CouncilAuditEvents.CONDITION_MET_LATE,
            CouncilAuditEvents.CONDITION_WAIVED);

    /** The events that record who settled a condition, or that nobody did. */
    private static final Set<String> SETTLED = Stream.concat(
                    BY_PERSON.stream(),
                    Stream.of(
                            CouncilAuditEvents.CONDITION_WAIVED_BY_BODY,
                            CouncilAuditEvents.CONDITION_DROPPED,
                            CouncilAuditEvents.CONDITION_OVERTAKEN,
                            CouncilAuditEvents.CONDITION_LAPSED))
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> REASONED = Set.of(
            CouncilAuditEvents.CONDITION_SENT_BACK,
            CouncilAuditEvents.CONDITION_EXTENDED,
            CouncilAuditEvents.CONDITION_EXTENDED_BY_BODY,
            CouncilAuditEvents.CONDITION_WAIVED,
            CouncilAuditEvents.CONDITION_WAIVED_BY_BODY);

    private static final Set<String> DATED = Set.of(
            CouncilAuditEvents.CONDITION_SET,
            CouncilAuditEvents.CONDITION_SENT_BACK,
            CouncilAuditEvents.CONDITION_EXTENDED,
            CouncilAuditEvents.CONDITION_EXTENDED_BY_BODY,
            CouncilAuditEvents.CONDITION_MOVED);

    private final AuditedRows rows;
    private final ConditionList conditions;

    ConditionRecords(AuditedRows rows, ConditionList conditions) {
        this.rows = rows;
        this.conditions = conditions;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("condition", "council_condition")
                .notCompared("motions about conditions that wait for a session", "The vote on the motion is compared.")
                .liveTable(ConditionLiveTable.of(conditions))
                .searchable(Searchable.of("condition", "council_condition it", "it.text", "/conditions/{it.id}")
                        .inInitiative("(SELECT initiative FROM council_item WHERE id = it.item)")
                        .dated("it.due")
                        .visibleIf(conditions::searchCondition))
                .parts("council_condition_motion")
                .readableBy(UNLESS_RECUSED)
                .events(
                        CouncilAuditEvents.CONDITION_DROPPED,
                        CouncilAuditEvents.CONDITION_EXTENDED_BY_BODY,
                        CouncilAuditEvents.CONDITION_EXTENDED,
                        CouncilAuditEvents.CONDITION_HANDED_ON,
                        CouncilAuditEvents.CONDITION_LAPSED,
                        CouncilAuditEvents.CONDITION_MET_LATE,
                        CouncilAuditEvents.CONDITION_MET,
                        CouncilAuditEvents.CONDITION_MOVED,
                        CouncilAuditEvents.CONDITION_OVERTAKEN,
                        CouncilAuditEvents.CONDITION_REINSTATED,
                        CouncilAuditEvents.CONDITION_REMINDED,
                        CouncilAuditEvents.CONDITION_SENT_BACK,
                        CouncilAuditEvents.CONDITION_SET,
                        CouncilAuditEvents.CONDITION_SHOWN,
                        CouncilAuditEvents.CONDITION_TIME_ASKED,
                        CouncilAuditEvents.CONDITION_WAIVED_BY_BODY,
                        CouncilAuditEvents.CONDITION_WAIVED,
                        CouncilAuditEvents.CONDITION_WAIVER_ASKED)
                .with(conditionEvents())
                .processes(TEAM, "condition-follow-up")
                .retainedAs(DECISIONS)
                .ownedBy("(SELECT initiative FROM council_item WHERE id = it.item)")
                .page("/conditions/{id}")
                .titledBy("text")
                .linkedBy("condition", 20, conditions::visible)
                .files(PageFiles.of("/conditions/{id}", """
                                SELECT c.id, i.initiative, c.evidence AS files FROM council_condition c JOIN council_item i ON i.id = c.item
                                """))
                .files(PageFiles.onPage("/tasks/{task}", """
                                SELECT c.evidence FROM inbox_task t JOIN council_condition c ON c.id::text = t.business_key WHERE t.id = :task
                                """))
                .shownOn(PageContent.initiative("/initiatives/{id}", "condition"))
                .shownOn(PageContent.initiative("/initiatives/{id}/council", "condition"))
                .shownOn(PageContent.list("/conditions", "condition"))
                .shownOn(PageContent.list("/decisions", "condition"))
                .shownOn(PageContent.compared("/rounds/{id}", """
                                SELECT coalesce('initiative:' || i.initiative, 'body:' || i.body), '/conditions/' || c.id
                                FROM council_round r JOIN council_item i ON i.id = r.item JOIN council_condition c ON c.round = r.id WHERE r.id = :id
                                """, "condition"))
                .shownOn(PageContent.compared("/projects/{id}", """
                                SELECT 'initiative:' || i.initiative, '/conditions/' || c.id
                                FROM council_item i JOIN council_condition c ON c.item = i.id WHERE i.project = :id
                                """, "condition"))
                .shownOn(PageContent.known("/bodies/{id}", """
                                SELECT '/conditions/' || c.id FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.body = :id
                                """, "condition"))
                .comparedBy(this::comparisons));
    }

    private PublishedEvents conditionEvents() {
        return PublishedEvents.of("condition", "/conditions/{condition}", "condition")
                .on("set", CouncilAuditEvents.CONDITION_SET)
                .on("met", CouncilAuditEvents.CONDITION_MET, CouncilAuditEvents.CONDITION_MET_LATE)
                .on("waived", CouncilAuditEvents.CONDITION_WAIVED, CouncilAuditEvents.CONDITION_WAIVED_BY_BODY)
                .on("lapsed", CouncilAuditEvents.CONDITION_LAPSED)
                .visibleIf("council_condition", conditions::searchCondition);
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        CONDITION,
                        MOVED.keySet(),
                        NAMED,
                        List.of(STATUS),
                        Match.LAST,
                        conditions("CASE c.status WHEN 'LAPSED' THEN 'OPEN' ELSE c.status END AS status"),
                        (event, value) -> String.valueOf(MOVED.get(event))),
                new Comparison(
                        CONDITION,
                        TIME.keySet(),
                        NAMED,
                        List.of(STATUS),
                        Match.LAST,
                        conditions("""
                                CASE WHEN c.status = 'LAPSED' OR c.status <> 'OPEN' AND c.lapsed_at IS NOT NULL THEN 'LAPSED'
                                  ELSE 'OPEN' END AS status"""),
                        (event, value) -> String.valueOf(TIME.get(event))),
                // the condition belongs to the matter of the round that set it, which the audit entry names
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SET),
                                NAMED,
                                List.of("decision"),
                                Match.COPY,
                                conditions("""
                                (SELECT r.id FROM council_round r WHERE r.item = c.item ORDER BY r.id = c.round DESC, r.number DESC LIMIT 1) AS decision"""),
                                Reading.named("round"))
                        .since("decision"),
                new Comparison(CONDITION, DATED, NAMED, List.of("due"), Match.LAST, conditions("c.due")),
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SHOWN),
                                List.of(CONDITION),
                                SHOWN,
                                Match.COPY,
                                conditions("""
                                        c.shown, CASE WHEN c.shown_at IS NOT NULL OR c.evidence <> '[]' THEN c.evidence END AS "documents:json",
                                          c.shown_at AS "shownAt"
                                        """))
                        .since(SHOWN.toArray(String[]::new))
                        .alwaysEntered(),
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SHOWN),
                                List.of(CONDITION),
                                List.of(AUTHOR),
                                Match.COPY,
                                conditions("c.shown_by AS actor"))
                        .since(AUTHOR)
                        .alwaysEntered(),
                new Comparison(
                                CONDITION,
                                SETTLED,
                                List.of(CONDITION),
                                List.of(AUTHOR),
                                Match.COPY,
                                conditions("c.settled_by AS actor"),
                                (event, person) -> BY_PERSON.contains(event) ? person : null)
                        .since(AUTHOR)
                        .alwaysEntered(),
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SET),
                                NAMED,
                                List.of("setAt"),
                                Match.LAST,
                                conditions("c.set_at AS \"setAt\""))
                        .since("setAt"),
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SET, CouncilAuditEvents.CONDITION_HANDED_ON),
                                NAMED,
                                List.of("owner"),
                                Match.COPY,
                                conditions("c.owner"))
                        .since("owner"),
                new Comparison(
                                CONDITION,
                                REASONED,
                                List.of(CONDITION),
                                List.of("grounds"),
                                Match.COPY,
                                conditions("c.grounds"),
                                (event, grounds) -> grounds == null ? UNTOLD : grounds)
                        .since("grounds")
                        .alwaysEntered(),
                new Comparison(
                                CONDITION,
                                Set.of(CouncilAuditEvents.CONDITION_SET, CouncilAuditEvents.CONDITION_EXTENDED),
                                NAMED,
                                List.of("extensions"),
                                Match.COPY,
                                conditions("c.extensions"),
                                // earlier versions did not count extensions
                                (event, times) -> times != null
                                        ? times
                                        : event.equals(CouncilAuditEvents.CONDITION_SET) ? "0" : UNTOLD)
                        .since("extensions"),
                settled(ENDED, "c.settled_at", " WHERE c.status <> 'OPEN'"),
                // an open condition has no settlement time, whatever earlier entries say
                new Comparison(
                        CONDITION,
                        ENDED,
                        List.of(CONDITION),
                        List.of(ConditionAuditWriter.SETTLED),
                        Match.COPY,
                        conditions(
                                "c.settled_at AS \"" + ConditionAuditWriter.SETTLED + "\"", " WHERE c.status = 'OPEN'"),
                        (event, end) -> null),
                // a lapsed condition retains its lapse time, even after late evidence
                settled(Set.of(CouncilAuditEvents.CONDITION_LAPSED), "c.lapsed_at", " WHERE c.lapsed_at IS NOT NULL"));
    }

    private Comparison settled(Set<String> events, String column, String which) {
        return new Comparison(
                        CONDITION,
                        events,
                        List.of(CONDITION),
                        List.of(ConditionAuditWriter.SETTLED),
                        Match.COPY,
                        conditions(column + " AS \"" + ConditionAuditWriter.SETTLED + "\"", which))
                .since(ConditionAuditWriter.SETTLED);
    }

    private Rows conditions(String value) {
        return conditions(value, "");
    }

    private Rows conditions(String value, String which) {
        return rows.of(
                "/conditions/{id}",
                CONDITION,
                "SELECT c.id AS condition, c.round, c.text, i.initiative, i.body, " + value
                        + " FROM council_condition c JOIN council_item i ON i.id = c.item" + which);
    }
}
