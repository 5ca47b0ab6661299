package org.hito.firms.anchor.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.firms.anchor.AnchorFirm;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for anchor firms and their linked firms. */
@RestController
class AnchorApi {

    private final AnchorFirms anchors;

    AnchorApi(AnchorFirms anchors) {
        this.anchors = anchors;
    }

    @GetMapping("/api/initiatives/{id}/anchors")
    @Operation(summary = "List the anchor firms of an initiative by name")
    PageOf<AnchorFirm> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(anchors.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), AnchorFirm::id);
    }

    @GetMapping("/api/anchors/{id}")
    @Operation(summary = "Read an anchor firm")
    AnchorFirm one(@PathVariable String id) {
        return anchors.versions(of(id)).get(0);
    }

    @GetMapping("/api/anchors/{id}/versions")
    @Operation(summary = "List the versions of an anchor firm's record, newest first")
    List<AnchorFirm> versions(@PathVariable String id) {
        return anchors.versions(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.anchor-not-found");
    }
}
