package org.hito.dashboard.status.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.finance.totals.FundingPeriods;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that returns whether an initiative is on track, and why. It is not available to users who may see
 * only the initiative's name.
 */
@RestController
class StatusApi {

    private final InitiativeHealth health;
    private final FundingPeriods periods;

    StatusApi(InitiativeHealth health, FundingPeriods periods) {
        this.health = health;
        this.periods = periods;
    }

    @GetMapping("/api/initiatives/{id}/status")
    @Operation(summary = "Read whether an initiative is on track, and why")
    Health initiativeStatus(
            @PathVariable String id,
            @Parameter(description = "Gives `money` for this calendar year. Without it, `money` is cumulative")
                    @RequestParam(required = false)
                    @Nullable
                    Integer year) {
        Health status = health.of(Ids.ofInitiative(id));
        return year == null ? status : status.in(periods.of(status.initiative(), year));
    }
}
