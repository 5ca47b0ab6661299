package org.hito.assessment.answer;

import java.util.List;
import org.hito.assessment.answer.Gaps.Gap;
import org.hito.assessment.auditevent.AssessmentAuditEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the record type that links items of an assessment questionnaire to their to-dos. */
@Component
class GapRecords implements RecordDeclaration {

    static final RecordType<Gap> TYPE = RecordType.<Gap>simple(
                    "assessment-gap", "assessment_gap", it -> it.todo().initiative())
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/assessments")
            .notSearchable("The search finds its to-do, which names the item and the questionnaire")
            .events(AssessmentAuditEvents.GAP_ASSIGNED)
            .identifiedBy("assessmentGap", Gap::id)
            .audited("questionnaireId", "scheme", Gap::scheme)
            .audited("questionnaireItem", "item", Gap::item)
            .audited("todo", "todo", it -> it.todo().id())
            .logged("todoTitle", it -> it.todo().title());

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
