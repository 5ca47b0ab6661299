package org.hito.assessment.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assessment.answer.AssessmentItem;
import org.hito.assessment.answer.Assessor;
import org.hito.assessment.answer.EvidenceFolder;
import org.hito.assessment.answer.InitiativeAssessment;
import org.hito.assessment.questionnaire.QuestionnaireSummary;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.print.Rendering;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the assessments of an initiative to its team and to auditors. */
@RestController
class AssessmentApi {

    private static final int EVIDENCE_PER_ITEM = 200;

    private final Assessor assessor;
    private final EvidenceFolder folder;

    AssessmentApi(Assessor assessor, EvidenceFolder folder) {
        this.assessor = assessor;
        this.folder = folder;
    }

    @GetMapping("/api/initiatives/{id}/assessments")
    @Operation(summary = "List the questionnaires that an initiative can be assessed with")
    PageOf<QuestionnaireSummary> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(
                assessor.available(Ids.ofInitiative(id)), after, PageLimit.of(limit), QuestionnaireSummary::id);
    }

    @GetMapping("/api/initiatives/{id}/assessments/{scheme}")
    @Operation(summary = "Answer a questionnaire, such as ecei, from the records of an initiative")
    InitiativeAssessment one(@PathVariable String id, @PathVariable String scheme) {
        return assessor.answer(assessor.select(id, scheme), EVIDENCE_PER_ITEM);
    }

    @GetMapping("/api/initiatives/{id}/assessments/{scheme}/items/{item}")
    @Operation(summary = "Answer one item of a questionnaire, with all its evidence")
    AssessmentItem item(@PathVariable String id, @PathVariable String scheme, @PathVariable String item) {
        return assessor.answer(assessor.select(id, scheme).only(item), Integer.MAX_VALUE)
                .items()
                .get(0);
    }

    @GetMapping({
        "/api/initiatives/{id}/assessments/{scheme}/evidence.zip",
        "/initiatives/{id}/assessments/{scheme}/evidence.zip"
    })
    @ExpensiveExport
    @Operation(summary = "Download the evidence folder of an assessment")
    void evidence(@PathVariable String id, @PathVariable String scheme, HttpServletResponse response)
            throws IOException {
        Assessor.Selection selection = assessor.select(id, scheme);
        Rendering.send(
                () -> {
                    response.setContentType("application/zip");
                    response.setHeader(
                            HttpHeaders.CONTENT_DISPOSITION,
                            "attachment; filename=\"%s-%s.zip\""
                                    .formatted(selection.initiative().reference(), scheme));
                    return response.getOutputStream();
                },
                out -> folder.write(selection, out));
    }
}
