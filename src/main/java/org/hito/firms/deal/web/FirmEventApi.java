package org.hito.firms.deal.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.firms.deal.AgreedContact;
import org.hito.firms.deal.Deal;
import org.hito.firms.deal.Deals;
import org.hito.firms.deal.FirmEventDeal;
import org.hito.firms.deal.FirmEventResults;
import org.hito.firms.deal.ResultsGrouping;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Meeting;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading firm events and their results. */
@RestController
class FirmEventApi {

    private final FirmEvents firmEvents;
    private final Deals deals;
    private final FirmEventResults results;

    FirmEventApi(FirmEvents firmEvents, Deals deals, FirmEventResults results) {
        this.firmEvents = firmEvents;
        this.deals = deals;
        this.results = results;
    }

    @GetMapping("/api/initiatives/{id}/encounters")
    @Operation(operationId = "encounter_all", summary = "List the business encounters of an initiative, latest first")
    PageOf<FirmEvent> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(firmEvents.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), FirmEvent::id);
    }

    @GetMapping("/api/initiatives/{id}/encounters/results")
    @Operation(
            operationId = "encounter_results",
            summary = "Summarise the results of an initiative's encounters",
            description = "`by` is YEAR, ENCOUNTER or FIRM.")
    PageOf<FirmEventResults.Row> results(@PathVariable String id, @RequestParam(required = false) @Nullable String by) {
        return new PageOf<>(results.of(Ids.ofInitiative(id), by(by)), null);
    }

    static ResultsGrouping by(@Nullable String named) {
        ResultsGrouping by = EnumParser.ofNullable(ResultsGrouping.values(), named);
        return by == null ? ResultsGrouping.YEAR : by;
    }

    @GetMapping("/api/encounters/{id}")
    @Operation(operationId = "encounter_one", summary = "Read a business encounter")
    FirmEvent one(@PathVariable String id) {
        return firmEvents.get(of(id));
    }

    @GetMapping("/api/encounters/{id}/meetings")
    @Operation(operationId = "encounter_meetings", summary = "List the planned meetings of an encounter")
    PageOf<Meeting> meetings(@PathVariable String id) {
        return new PageOf<>(firmEvents.meetings(firmEvents.get(of(id)).id()), null);
    }

    @GetMapping("/api/encounters/{id}/contacts")
    @Operation(operationId = "encounter_contacts", summary = "List the contacts agreed at an encounter")
    PageOf<AgreedContact> contacts(@PathVariable String id) {
        return new PageOf<>(deals.contacts(of(id)), null);
    }

    @GetMapping("/api/encounters/{id}/deals")
    @Operation(operationId = "encounter_deals", summary = "List the sales that resulted from an encounter")
    PageOf<FirmEventDeal> deals(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(deals.of(of(id)), after, PageLimit.of(limit), Deal::id).map(FirmEventDeal::of);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.encounter-not-found");
    }
}
