package org.hito.council.minutes.actionitem;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares how the action items agreed in council sessions are audited: their table, their audit events, who may read
 * them and how long they are retained.
 */
@Component
class ActionItemRecords implements RecordDeclaration {

    private static final String KIND = "agreed-task";
    private static final String TASK = "task";

    private final AuditedRows rows;

    ActionItemRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("agreed-task", "council_agreed_task")
                .readableBy(READERS)
                .events(
                        CouncilAuditEvents.TASK_AGREED,
                        CouncilAuditEvents.TASK_DROPPED,
                        CouncilAuditEvents.TASK_REPORTED)
                .processes(READERS, "agreed-task")
                .retainedAs(DECISIONS)
                .shownOn(PageContent.list("/minutes", "agreed-task"))
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                KIND,
                                Set.of(CouncilAuditEvents.TASK_AGREED),
                                List.of(TASK),
                                List.of("text", "due", "agreedAt", "person", "name"),
                                Match.LAST,
                                tasks("text, due, agreed_at AS \"agreedAt\", person, name"))
                        .since("agreedAt"),
                new Comparison(
                                KIND,
                                Set.of(CouncilAuditEvents.TASK_REPORTED, CouncilAuditEvents.TASK_DROPPED),
                                List.of(TASK),
                                List.of(ActionItemAuditWriter.SETTLED),
                                Match.COPY,
                                tasks("settled_at AS \"" + ActionItemAuditWriter.SETTLED + "\""))
                        .since(ActionItemAuditWriter.SETTLED)
                        .alwaysEntered(),
                new Comparison(
                        KIND,
                        Set.of(CouncilAuditEvents.TASK_REPORTED, CouncilAuditEvents.TASK_DROPPED),
                        List.of(TASK),
                        List.of("agreedStatus"),
                        Match.COPY,
                        tasks("nullif(status, 'OPEN') AS \"agreedStatus\""),
                        (event, status) ->
                                event.equals(CouncilAuditEvents.TASK_DROPPED) ? AgreedStatus.DROPPED.name() : status),
                new Comparison(
                        KIND,
                        Set.of(CouncilAuditEvents.TASK_REPORTED),
                        List.of(TASK),
                        List.of("told"),
                        Match.COPY,
                        tasks("told")));
    }

    private Rows tasks(String values) {
        return rows.of(
                "/minutes/{id}",
                "minutes",
                "SELECT id AS task, minutes, body, " + values + " FROM council_agreed_task");
    }
}
