package org.hito.assurance.finding.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.net.URI;
import java.util.UUID;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.HandOnFinding;
import org.hito.assurance.finding.TakeReview;
import org.hito.assurance.finding.WriteFinding;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What auditors found, for programs; it is answered and closed by tasks. */
@RestController
@RequestMapping("/api/findings")
class FindingApi {

    private final Findings findings;
    private final WriteFinding write;
    private final HandOnFinding handOn;
    private final TakeReview review;

    FindingApi(Findings findings, WriteFinding write, HandOnFinding handOn, TakeReview review) {
        this.findings = findings;
        this.write = write;
        this.handOn = handOn;
        this.review = review;
    }

    /** Newest first: all of them for auditors, for others those that they answer. */
    @GetMapping
    PageOf<Finding> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return findings.page(after, PageLimit.of(limit));
    }

    /** By the form {@code write-finding}. */
    @PostMapping
    ResponseEntity<Finding> write(@RequestBody SentForm sent) {
        Finding made = write.submitted(sent);
        return ResponseEntity.created(URI.create("/api/findings/" + made.id())).body(made);
    }

    @GetMapping("/{id}")
    Finding one(@PathVariable String id) {
        return findings.get(of(id));
    }

    /** @param due until when; without it the day stays or, where that is over, is that of a new finding */
    record NewOwner(@Nullable String owner, @Schema(format = "date") @Nullable String due) {}

    @PostMapping("/{id}/owner")
    @Operation(summary = "Gives a finding that waits for an answer to somebody else, by an auditor")
    Finding handOn(@PathVariable String id, @RequestBody NewOwner sent) {
        return handOn.execute(of(id), sent.owner, sent.due);
    }

    @PostMapping("/{id}/review")
    @Operation(summary = "Takes the answer to judge, by an auditor, where whoever wrote the finding cannot any more")
    Finding review(@PathVariable String id) {
        return review.execute(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.finding-not-found");
    }
}
