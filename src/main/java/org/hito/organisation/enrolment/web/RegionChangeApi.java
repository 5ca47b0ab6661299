package org.hito.organisation.enrolment.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.enrolment.RegionChanges;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that lists the firms whose eligibility has changed with the region's municipalities, for the director to
 * apply.
 */
@RestController
class RegionChangeApi {

    private final RegionChanges changes;
    private final InitiativeAccess access;

    RegionChangeApi(RegionChanges changes, InitiativeAccess access) {
        this.changes = changes;
        this.access = access;
    }

    @GetMapping("/api/initiatives/{id}/region-changes")
    @Operation(summary = "List the firms whose verdict changes with the community's current region")
    PageOf<RegionChanges.ChangedVerdict> regionChanges(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        Initiative initiative = access.requireWorkAccess(Ids.ofInitiative(id));
        return PageOf.of(
                changes.of(initiative.id()), after, PageLimit.of(limit), RegionChanges.ChangedVerdict::organisation);
    }
}
