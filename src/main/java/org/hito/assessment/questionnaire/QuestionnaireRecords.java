package org.hito.assessment.questionnaire;

import java.util.List;
import java.util.Set;
import org.hito.assessment.auditevent.AssessmentAuditEvents;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/**
 * Declares how the assessment questionnaires that administrators upload are audited and searched. The audit log has the
 * hash of each file instead of its content.
 */
@Component
class QuestionnaireRecords implements RecordDeclaration {

    /** The fields of the audit entry. */
    static final String FIELDS = """
            scheme AS "questionnaireId", title AS "questionnaireTitle", title_en AS "questionnaireEnglishTitle",
            encode(sha256(content), 'hex') AS "questionnaireHash", withdrawn AS "questionnaireWithdrawn"
            """;

    private static final String NAME = "questionnaire";

    private final AuditedRows rows;
    private final People people;

    QuestionnaireRecords(AuditedRows rows, People people) {
        this.rows = rows;
        this.people = people;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(NAME, "assessment_questionnaire")
                .events(AssessmentAuditEvents.QUESTIONNAIRE_LOADED, AssessmentAuditEvents.QUESTIONNAIRE_WITHDRAWN)
                .page(Questionnaires.PAGE)
                .shownOn(PageContent.list(Questionnaires.PAGE, NAME))
                .searchable(Searchable.of(
                                NAME,
                                "(SELECT * FROM assessment_questionnaire WHERE NOT withdrawn) it",
                                "it.title",
                                Questionnaires.PAGE)
                        .matching("it.title || ' ' || it.title_en")
                        .withoutInitiative()
                        .visibleIf(scope -> String.valueOf(people.current().has(Role.ADMINISTRATOR))))
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                NAME,
                Set.of(AssessmentAuditEvents.QUESTIONNAIRE_LOADED, AssessmentAuditEvents.QUESTIONNAIRE_WITHDRAWN),
                List.of("questionnaireId"),
                List.of(
                        "questionnaireTitle",
                        "questionnaireEnglishTitle",
                        "questionnaireHash",
                        "questionnaireWithdrawn"),
                Comparison.Match.LAST,
                rows.of(Questionnaires.PAGE + "#{id}", "id", "SELECT id, " + FIELDS + " FROM assessment_questionnaire"),
                Comparison.Reading::unlessErased));
    }
}
