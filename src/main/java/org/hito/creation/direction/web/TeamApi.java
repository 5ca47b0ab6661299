package org.hito.creation.direction.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.creation.direction.TeamRoster;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the team of an initiative. */
@RestController
class TeamApi {

    private final InitiativeAccess access;
    private final TeamRoster roster;

    TeamApi(InitiativeAccess access, TeamRoster roster) {
        this.access = access;
        this.roster = roster;
    }

    @GetMapping("/api/initiatives/{id}/team")
    @Operation(summary = "List the director, the professionals and the secretaries of an initiative")
    PageOf<TeamRoster.TeamMember> team(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(
                roster.of(access.requireNameAccess(Ids.ofInitiative(id))),
                after,
                PageLimit.of(limit),
                it -> it.role() + "." + it.person());
    }
}
