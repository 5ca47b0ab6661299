package org.hito.operation.commentary;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record type of the director's comments on the management report. Everybody who may read the report may read
 * them.
 */
@Component
class ReportCommentRecords implements RecordDeclaration {

    private static final RecordType<ReportComment> TYPE = RecordType.simple(
                    "report-comment", "operation_report_comment", ReportComment::initiative)
            .readableBy(ReadRule.READERS)
            .listedOn("/initiatives/{id}/report-comments")
            .searchable(Searchable.of(
                            "report-comment",
                            "operation_report_comment it",
                            "it.text",
                            "/initiatives/{it.initiative}/report-comments")
                    .dated("it.day"))
            .events(OperationAuditEvents.REPORT_COMMENT_WRITTEN)
            .amendable(
                    "report-comment",
                    OperationAuditEvents.REPORT_COMMENT_CORRECTED,
                    OperationAuditEvents.REPORT_COMMENT_ANNULLED)
            .audited(ReportComment.class)
            .recordedBy("person");

    @Bean
    static Register<ReportComment> reportCommentRegister(
            Registers registers, ReportCommentRules rules, InitiativeLocks locks) {
        return registers
                .of(TYPE, ReportComment.class)
                .selecting("(SELECT display_name FROM person_view WHERE id = it.person) AS author")
                .writableBy(rules::permission)
                .form("write-report-comment", OperationAuditEvents.REPORT_COMMENT_WRITTEN)
                .checkedBy(rules::duplicate)
                .with(it -> it.titledBy("left(it.text, 80)").lockedBy(row -> locks.lock(row.initiative())))
                .pages("report-comments")
                .api("reportComment", "List the director's comments for the management report, the newest first");
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
