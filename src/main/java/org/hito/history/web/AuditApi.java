package org.hito.history.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.history.AuditLogBrowser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints with which auditors read the audit log, one stream (hash chain) at a time. The default is the
 * system stream, which has sign-ins, denied requests and reads.
 */
@RestController
@ApiTag(ApiSubject.AUDIT)
@RequestMapping("/api/audit")
class AuditApi {

    /** @param hash the hash of the last entry */
    record StreamJson(
            String stream,
            String name,
            long entries,
            String hash,
            @Nullable OffsetDateTime lastAt) {}

    private final AuditLogBrowser browser;
    private final CommunityCalendar calendar;

    AuditApi(AuditLogBrowser browser, CommunityCalendar calendar) {
        this.browser = browser;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(
            summary = "List the entries of an audit stream, newest first",
            description =
                    "The default is the system stream: sign-ins, denied requests and reads. `from` and `until` are inclusive dates.")
    PageOf<AuditEntryJson> entries(
            @RequestParam(defaultValue = "system") String stream,
            @RequestParam(required = false) @Nullable String kind,
            @RequestParam(required = false) @Nullable String person,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate until,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return browser.entries(
                        new AuditLogBrowser.Filter(
                                new AuditStream(stream),
                                kind,
                                person,
                                begin(from),
                                begin(until == null ? null : until.plusDays(1))),
                        after,
                        PageLimit.of(limit))
                .map(it -> AuditEntryJson.of(it, calendar));
    }

    @GetMapping("/streams")
    @Operation(summary = "List the audit streams with their lengths and latest hashes")
    PageOf<StreamJson> streams(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return browser.streams(after, PageLimit.of(limit))
                .map(it -> new StreamJson(
                        it.head().stream(),
                        it.name(),
                        it.head().entries(),
                        it.head().hash(),
                        it.head().lastAt() == null
                                ? null
                                : calendar.at(Objects.requireNonNull(it.head().lastAt()))));
    }

    @GetMapping("/streams/{stream}/entries/{seq}")
    @Operation(summary = "Read an entry of an audit stream")
    AuditEntryJson entry(@PathVariable String stream, @PathVariable String seq) {
        return AuditEntryJson.of(browser.entry(new AuditStream(stream), seq), calendar);
    }

    private @Nullable Instant begin(@Nullable LocalDate day) {
        return day == null ? null : calendar.startOf(day);
    }
}
