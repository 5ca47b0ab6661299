package org.hito.firms.question;

import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.firms.FirmAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for the questions that an initiative sends to firms by mail or asks by
 * phone.
 */
@Component
class FirmQuestionRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("firm-question", "business_question")
                .notCompared("open questions to firms", "They are reminders. The answers are compared.")
                .readableBy(TEAM)
                .events(
                        FirmAuditEvents.FIRM_TO_CALL,
                        FirmAuditEvents.FIRM_WRITTEN_TO,
                        FirmAuditEvents.QUESTION_WITHDRAWN)
                .processes(TEAM, "firm-call")
                .referencesOrganisation("organisation"));
    }
}
