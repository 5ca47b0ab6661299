package org.hito.creation.direction.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.creation.direction.DirectedInitiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that reads who directs an initiative. */
@RestController
@RequestMapping("/api/initiatives/{id}/direction")
class DirectionApi {

    private final InitiativeAccess access;
    private final DirectionViews views;

    DirectionApi(InitiativeAccess access, DirectionViews views) {
        this.access = access;
        this.views = views;
    }

    @GetMapping
    @Operation(summary = "Read who directs an initiative")
    DirectionJson direction(@PathVariable String id) {
        return views.view(new DirectedInitiative(access.requireNameAccess(Ids.ofInitiative(id))));
    }
}
