package org.hito.firms.overview.web;

import java.net.URI;
import java.util.UUID;
import org.hito.firms.need.AnswerNeed;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.question.RecordOutcome;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What firms need and what answers it, for programs. */
@RestController
class NeedApi {

    private final Needs needs;
    private final RecordNeed record;
    private final AnswerNeed answer;
    private final RecordOutcome outcome;

    NeedApi(Needs needs, RecordNeed record, AnswerNeed answer, RecordOutcome outcome) {
        this.needs = needs;
        this.record = record;
        this.answer = answer;
        this.outcome = outcome;
    }

    /** Newest first. */
    @GetMapping("/api/initiatives/{id}/needs")
    PageOf<Need> all(
            @PathVariable String id,
            @ParameterObject @ModelAttribute AskedNeeds asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return needs.page(Ids.ofInitiative(id), asked.filter(), after, PageLimit.of(limit));
    }

    /** By the form {@code record-need}. */
    @PostMapping("/api/initiatives/{id}/needs")
    ResponseEntity<Need> record(@PathVariable String id, @RequestBody SentForm sent) {
        Need made = record.submitted(Ids.ofInitiative(id), sent);
        return ResponseEntity.created(URI.create("/api/needs/" + made.id())).body(made);
    }

    @GetMapping("/api/needs/{id}")
    Need one(@PathVariable String id) {
        return needs.get(of(id));
    }

    /** By the form {@code answer-need}; takes the place of the answer before. */
    @PostMapping("/api/needs/{id}/answer")
    Need answer(@PathVariable String id, @RequestBody SentForm sent) {
        return answer.submitted(of(id), sent);
    }

    /** By the form {@code record-outcome}, once; what the firm itself said counts too. */
    @PostMapping("/api/needs/{id}/outcome")
    Need outcome(@PathVariable String id, @RequestBody SentForm sent) {
        return outcome.submitted(of(id), sent);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.need-not-found");
    }
}
