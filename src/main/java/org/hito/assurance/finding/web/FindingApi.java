package org.hito.assurance.finding.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading findings. Findings are answered and closed through tasks. */
@RestController
@RequestMapping("/api/findings")
class FindingApi {

    private final Findings findings;

    FindingApi(Findings findings) {
        this.findings = findings;
    }

    @GetMapping
    @Operation(
            summary = "List audit findings, newest first",
            description = "Auditors see all findings. Others see those that they answer.")
    PageOf<Finding> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return findings.page(after, PageLimit.of(limit));
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read an audit finding")
    Finding one(@PathVariable String id) {
        return findings.get(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.finding-not-found");
    }
}
