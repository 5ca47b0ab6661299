package org.hito.dashboard.status.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The status of an initiative, for everybody who sees more than its name. */
@RestController
class StatusApi {

    private final InitiativeHealth health;

    StatusApi(InitiativeHealth health) {
        this.health = health;
    }

    @GetMapping("/api/initiatives/{id}/status")
    @Operation(summary = "Read whether an initiative is on track, and why")
    Health initiativeStatus(@PathVariable String id) {
        return health.of(Ids.ofInitiative(id));
    }
}
