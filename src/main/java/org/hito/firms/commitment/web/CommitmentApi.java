package org.hito.firms.commitment.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.firms.commitment.CommitmentWithResult;
import org.hito.firms.commitment.Commitments;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading what organisations have promised to an initiative, and whether they kept it. */
@RestController
class CommitmentApi {

    private final Commitments commitments;

    CommitmentApi(Commitments commitments) {
        this.commitments = commitments;
    }

    @GetMapping("/api/initiatives/{id}/commitments")
    @Operation(summary = "List the commitments made to an initiative")
    PageOf<CommitmentWithResult> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(commitments.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), CommitmentWithResult::id);
    }

    @GetMapping("/api/commitments/{id}")
    @Operation(summary = "Read a commitment")
    CommitmentWithResult one(@PathVariable String id) {
        return commitments.get(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.commitment-not-found");
    }
}
