package org.hito.assurance.search.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.assurance.search.AuditSearch;
import org.hito.history.web.AuditEntryJson;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for searching the audit log. */
@RestController
class AuditSearchApi {

    private final AuditSearch search;
    private final CommunityCalendar calendar;

    AuditSearchApi(AuditSearch search, CommunityCalendar calendar) {
        this.search = search;
        this.calendar = calendar;
    }

    @GetMapping("/api/audit/search")
    @Operation(
            operationId = "trailSearch_search",
            summary = "Search the audit log, newest first",
            description = "`from` and `to` are inclusive dates.")
    PageOf<AuditEntryJson> search(
            @ParameterObject AuditSearchQuery asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return search.page(asked.toCriteria(), after, PageLimit.of(limit)).map(it -> AuditEntryJson.of(it, calendar));
    }
}
