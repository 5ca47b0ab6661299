package org.hito.assessment.questionnaire;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.TrailedRows;
import org.springframework.stereotype.Component;

/** Declares loaded questionnaires. The audit log has the hash of each file instead of its content. */
@Component
class QuestionnaireRecords implements RecordDeclaration {

    static final String LOADED = "assessment.questionnaire-loaded";
    static final String WITHDRAWN = "assessment.questionnaire-withdrawn";

    /** The fields of the audit entry. */
    static final String FIELDS =
            """
            scheme AS "questionnaireId", title AS "questionnaireTitle", title_en AS "questionnaireEnglishTitle",
            encode(sha256(content), 'hex') AS "questionnaireHash", withdrawn AS "questionnaireWithdrawn"
            """;

    private static final String NAME = "questionnaire";

    private final TrailedRows rows;

    QuestionnaireRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(NAME, "assessment_questionnaire")
                .events(LOADED, WITHDRAWN)
                .page(Questionnaires.PAGE)
                .shownOn(PageContent.list(Questionnaires.PAGE, NAME))
                .notSearchable("Questionnaires are settings, and one page lists them all")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                NAME,
                Set.of(LOADED, WITHDRAWN),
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
