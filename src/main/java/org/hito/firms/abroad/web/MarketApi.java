package org.hito.firms.abroad.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.firms.abroad.MarketStep;
import org.hito.firms.abroad.Markets;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** How far firms have come in markets abroad. */
@RestController
@RequestMapping("/api/initiatives/{id}/markets")
class MarketApi {

    private final Markets markets;

    MarketApi(Markets markets) {
        this.markets = markets;
    }

    @GetMapping
    @Operation(
            summary = "List the progress of firms in foreign markets, newest first",
            description = "A firm's newest entry for a market is its current stage.")
    PageOf<MarketStep> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(markets.steps(Ids.ofInitiative(id)), after, PageLimit.of(limit), MarketStep::id);
    }
}
