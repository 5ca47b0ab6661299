package org.hito.firms.deal.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.firms.deal.Deal;
import org.hito.firms.deal.Deals;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the sales that firms made through an initiative. */
@RestController
class DealApi {

    private final Deals deals;

    DealApi(Deals deals) {
        this.deals = deals;
    }

    @GetMapping("/api/initiatives/{id}/deals")
    @Operation(summary = "List the sales of an initiative, with or without an event, newest first")
    PageOf<Deal> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(deals.ofInitiative(Ids.ofInitiative(id)), after, PageLimit.of(limit), Deal::id);
    }
}
