package org.hito.firms.overview.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.firms.leaving.LeavingFirms;
import org.hito.firms.leaving.LeavingFirms.LeavingFirm;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for open questions to firms and for the firms that are likely to leave. */
@RestController
@RequestMapping("/api/initiatives/{id}/needs")
class FirmQuestionApi {

    /** A list without paging. */
    record All<T>(List<T> items) {}

    private final FirmQuestions questions;
    private final LeavingFirms leaving;

    FirmQuestionApi(FirmQuestions questions, LeavingFirms leaving) {
        this.questions = questions;
        this.leaving = leaving;
    }

    @GetMapping("/leaving")
    @Operation(summary = "List the firms that are likely to leave an initiative, with reasons")
    All<LeavingFirm> leaving(@PathVariable String id) {
        return new All<>(leaving.of(Ids.ofInitiative(id)));
    }

    @GetMapping("/questions")
    @Operation(summary = "List unanswered questions to firms")
    All<FirmQuestion> open(@PathVariable String id) {
        return new All<>(questions.open(Ids.ofInitiative(id)));
    }
}
