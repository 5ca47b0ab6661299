package org.hito.history.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.LocalDate;
import org.hito.history.AuditLogBrowser;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.Filter;
import org.hito.initiative.Phase;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for an initiative's history, oldest first. */
@RestController
@RequestMapping("/api/initiatives/{id}/history")
class HistoryApi {

    private final InitiativeHistory history;
    private final AuditLogBrowser browser;
    private final CommunityCalendar calendar;

    HistoryApi(InitiativeHistory history, AuditLogBrowser browser, CommunityCalendar calendar) {
        this.history = history;
        this.browser = browser;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(
            summary = "List the history of an initiative, oldest first",
            description = "Filter by person (username or name), kind of event, phase or start date.")
    PageOf<AuditEntryJson> history(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String person,
            @RequestParam(required = false) @Nullable String kind,
            @RequestParam(required = false) @Nullable Phase phase,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate since,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        String only = kind == null || kind.isBlank() ? null : kind.strip();
        return history.page(
                        Ids.ofInitiative(id),
                        new Filter(
                                browser.findPeople(person),
                                only,
                                phase,
                                since == null ? null : calendar.startOf(since),
                                false),
                        after,
                        PageLimit.of(limit))
                .map(it -> AuditEntryJson.of(it, calendar));
    }

    @GetMapping("/{seq}")
    @Operation(summary = "Read an entry of an initiative's history")
    AuditEntryJson entry(@PathVariable String id, @PathVariable String seq) {
        return AuditEntryJson.of(history.entry(Ids.ofInitiative(id), seq), calendar);
    }
}
