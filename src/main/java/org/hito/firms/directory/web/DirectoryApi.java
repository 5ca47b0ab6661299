package org.hito.firms.directory.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.firms.directory.FirmAccountDirectory;
import org.hito.firms.directory.Listing;
import org.hito.firms.directory.Listings;
import org.hito.identity.OpenToFirms;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that search the business directory of what participating firms offer and seek. */
@RestController
class DirectoryApi {

    private final Listings listings;
    private final FirmAccountDirectory firmAccountDirectory;

    DirectoryApi(Listings listings, FirmAccountDirectory firmAccountDirectory) {
        this.listings = listings;
        this.firmAccountDirectory = firmAccountDirectory;
    }

    @GetMapping("/api/initiatives/{id}/directory")
    @Operation(summary = "Search what the firms of an initiative offer and seek")
    PageOf<Listing> forTeam(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return listings.search(Ids.ofInitiative(id), q, after, PageLimit.of(limit));
    }

    @OpenToFirms
    @TodayOnly
    @GetMapping("/api/firm/initiatives/{id}/directory")
    @Operation(
            summary = "Search the directory of an initiative in which your firm participates",
            description = "For firm accounts.")
    PageOf<Listing.SharedListing> forFirm(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return firmAccountDirectory.search(firmAccountDirectory.participant(id), q, after, PageLimit.of(limit));
    }
}
