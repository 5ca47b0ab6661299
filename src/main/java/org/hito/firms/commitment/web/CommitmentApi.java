package org.hito.firms.commitment.web;

import java.util.UUID;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.Commitments;
import org.hito.firms.commitment.FollowedCommitment;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Commitments and what became of them, for programs. */
@RestController
class CommitmentApi {

    private final Commitments commitments;
    private final CheckCommitments check;

    CommitmentApi(Commitments commitments, CheckCommitments check) {
        this.commitments = commitments;
        this.check = check;
    }

    /** By the name of who made them. */
    @GetMapping("/api/initiatives/{id}/commitments")
    PageOf<FollowedCommitment> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(commitments.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), FollowedCommitment::id);
    }

    @GetMapping("/api/commitments/{id}")
    FollowedCommitment one(@PathVariable String id) {
        return commitments.get(of(id));
    }

    /** By the form {@code check-commitments}, with one row; takes the place of what was said before. */
    @PostMapping("/api/commitments/{id}/result")
    FollowedCommitment tell(@PathVariable String id, @RequestBody SentForm sent) {
        return check.submitted(of(id), sent);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.commitment-not-found");
    }
}
