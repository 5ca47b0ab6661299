package org.hito.council.round.recordedvote;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.council.CouncilAuditEvents;
import org.springframework.stereotype.Component;

/** Declares how objections to recorded votes are audited and retained. */
@Component
class ObjectionRecords implements RecordDeclaration {

    private static final String KIND = "vote-objection";

    private final AuditedRows rows;

    ObjectionRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(KIND, "council_objection")
                .readableBy(ReadRule.BALLOT)
                .events(CouncilAuditEvents.VOTE_OBJECTED_LATE)
                .notCompared(
                        "objections made while a vote was open",
                        "They are in the audit log, and the ballots that followed them are compared.")
                .retainedAs(RetentionClass.DECISIONS)
                .shownOn(PageContent.list("/decisions", KIND))
                .comparedBy(() -> List.of(lateObjections())));
    }

    private Comparison lateObjections() {
        return new Comparison(
                KIND,
                Set.of(CouncilAuditEvents.VOTE_OBJECTED_LATE),
                List.of("round", "seat"),
                List.of("objection", "objectedAt", Comparison.AUTHOR),
                Comparison.Match.EACH,
                rows.of("/rounds/{id}", "round", """
                        SELECT o.round, o.seat, o.grounds AS objection, o.at AS "objectedAt", o.person AS actor, i.initiative, i.body
                        FROM council_objection o JOIN council_round r ON r.id = o.round JOIN council_item i ON i.id = r.item
                        WHERE o.late
                        """));
    }
}
