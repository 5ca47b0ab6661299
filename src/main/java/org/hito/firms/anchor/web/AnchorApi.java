package org.hito.firms.anchor.web;

import java.util.List;
import java.util.UUID;
import org.hito.firms.anchor.AnchorFirm;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Anchor firms and whom they pull, for programs. */
@RestController
class AnchorApi {

    private final AnchorFirms anchors;

    AnchorApi(AnchorFirms anchors) {
        this.anchors = anchors;
    }

    /** As they stand, by name. */
    @GetMapping("/api/initiatives/{id}/anchors")
    PageOf<AnchorFirm> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(anchors.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), AnchorFirm::id);
    }

    @GetMapping("/api/anchors/{id}")
    AnchorFirm one(@PathVariable String id) {
        return anchors.versions(of(id)).get(0);
    }

    /** Everything that was recorded of it, the last version first. */
    @GetMapping("/api/anchors/{id}/versions")
    List<AnchorFirm> versions(@PathVariable String id) {
        return anchors.versions(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.anchor-not-found");
    }
}
