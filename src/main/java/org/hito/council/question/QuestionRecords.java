package org.hito.council.question;

import static org.hito.audit.record.ReadRule.UNLESS_RECUSED;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares how council members' questions to an initiative's director, and the answers, are audited and retained. A
 * question is shown with every vote on its matter.
 */
@Component
class QuestionRecords implements RecordDeclaration {

    private final AuditedRows rows;

    QuestionRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("member-question", "council_question")
                .readableBy(UNLESS_RECUSED)
                .events(CouncilAuditEvents.QUESTION_ANSWERED, CouncilAuditEvents.QUESTION_ASKED)
                .retainedAs(DECISIONS)
                .address("/questions/{id}")
                .titledBy("(SELECT title FROM council_item WHERE id = it.item)")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                told(CouncilAuditEvents.QUESTION_ASKED, "text", "asked_at"),
                told(CouncilAuditEvents.QUESTION_ANSWERED, "answer", "answered_at"));
    }

    private Comparison told(String event, String column, String moment) {
        return new Comparison(
                        "member-question",
                        Set.of(event),
                        List.of("question"),
                        List.of("text", AskDirector.AT),
                        Match.COPY,
                        rows.of("/rounds/{id}", "round", """
                        SELECT q.id AS question, r.id AS round, i.initiative, i.body, q.%s AS text, q.%s AS "saidAt" FROM council_question q
                          JOIN council_item i ON i.id = q.item JOIN council_round r ON r.item = i.id
                        """.formatted(column, moment)))
                .since(AskDirector.AT)
                .alwaysEntered();
    }
}
