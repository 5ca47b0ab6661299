package org.hito.firms.anchor.web;

import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.hito.firms.anchor.AnchorFirm;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.firms.anchor.NameAnchor;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Anchor firms and whom they pull, for programs. */
@RestController
class AnchorApi {

    private final AnchorFirms anchors;
    private final NameAnchor name;

    AnchorApi(AnchorFirms anchors, NameAnchor name) {
        this.anchors = anchors;
        this.name = name;
    }

    /** As they stand, by name. */
    @GetMapping("/api/initiatives/{id}/anchors")
    PageOf<AnchorFirm> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(anchors.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), AnchorFirm::id);
    }

    /** By the form {@code name-anchor}. */
    @PostMapping("/api/initiatives/{id}/anchors")
    ResponseEntity<AnchorFirm> name(@PathVariable String id, @RequestBody SentForm sent) {
        AnchorFirm made = name.submitted(Ids.ofInitiative(id), sent);
        return ResponseEntity.created(URI.create("/api/anchors/" + made.id())).body(made);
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

    /** Takes the place of what was recorded before, by the same form; with no rows it is no anchor any more. */
    @PutMapping("/api/anchors/{id}")
    AnchorFirm change(@PathVariable String id, @RequestBody SentForm sent) {
        UUID anchor = anchors.versions(of(id)).get(0).id();
        return name.submitted(anchor, sent);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.anchor-not-found");
    }
}
