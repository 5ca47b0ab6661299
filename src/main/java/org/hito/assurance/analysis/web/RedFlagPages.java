package org.hito.assurance.analysis.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.RedFlag;
import org.hito.assurance.analysis.RedFlags;
import org.hito.assurance.analysis.RedFlags.Delay;
import org.hito.assurance.analysis.RedFlags.Firm;
import org.hito.assurance.analysis.RedFlags.FlaggedEntry;
import org.hito.audit.AccessAuditWriter;
import org.hito.history.AuditNames;
import org.hito.history.EntryChanges;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.history.web.AuditEntryJson;
import org.hito.history.web.HistoryLine;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Serves the red flags as a page that links to their audit entries, as CSV and JSON files, and through the REST API. */
@Controller
class RedFlagPages {

    private static final List<String> COLUMNS = List.of(
            "portfolio.audit.search.column.at",
            "portfolio.audit.search.column.who",
            "portfolio.audit.search.column.username",
            "portfolio.audit.search.column.sentence",
            "portfolio.audit.search.column.history",
            "portfolio.audit.search.column.entry",
            "analysis.clues.day",
            "analysis.clues.before",
            "analysis.clues.before.entry",
            "portfolio.entry.hash",
            "analysis.clues.firm",
            "analysis.clues.firm.how",
            "export.column.changes",
            "analysis.clues.days",
            "export.column.released");

    /** A page waits no longer than this for unscanned streams, and says so. Downloads and the API wait for the complete scan. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration UNTIL_WHOLE = Duration.ofDays(1);

    /** @param history the name of the entry's audit stream */
    record Line(
            HistoryLine entry,
            String history,
            @Nullable HistoryLine before,
            @Nullable String day,
            @Nullable Firm firm,
            @Nullable Delay delay,
            List<EntryChanges.ChangedValue> changes) {}

    /**
     * @param before a related earlier entry of the same stream, or null
     * @param day the date that the entry is compared with, or null
     * @param firm the firm that is on both sides, or null for other kinds of red flag
     * @param delay null unless a milestone or a gate was decided late
     */
    @Schema(name = "Clue")
    record RedFlagJson(
            AuditEntryJson entry,
            @Nullable AuditEntryJson before,
            @Nullable String day,
            @Nullable Firm firm,
            @Nullable Delay delay,
            List<EntryChanges.ChangedValue> changes) {}

    private final RedFlags redFlags;
    private final AuditNames names;
    private final AuditedCsvDownload csvDownload;
    private final AccessAuditWriter accessLog;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    RedFlagPages(
            RedFlags redFlags,
            AuditNames names,
            AuditedCsvDownload csvDownload,
            AccessAuditWriter accessLog,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.messages = messages;
        this.redFlags = redFlags;
        this.names = names;
        this.csvDownload = csvDownload;
        this.accessLog = accessLog;
        this.calendar = calendar;
    }

    @GetMapping("/audit/clues")
    String clues(RedFlagQuery typed, @RequestParam(required = false) @Nullable String after, Model model) {
        RedFlags.Filter filter = typed.on(calendar.today());
        model.addAttribute("whole", redFlags.scanNew(PATIENCE));
        PageOf<FlaggedEntry> page = redFlags.page(filter, after, PageLimit.DEFAULT);
        Map<String, String> histories = histories(page.items());
        model.addAttribute("asked", filter);
        model.addAttribute("clues", RedFlag.values());
        model.addAttribute("sorts", filter.clue() == RedFlag.LATE ? RedFlags.Sort.values() : null);
        model.addAttribute("back", RedFlag.DAYS_BACK);
        model.addAttribute("query", RedFlagQuery.query(filter));
        model.addAttribute("next", page.next());
        model.addAttribute(
                "lines",
                page.items().stream()
                        .map(it -> new Line(
                                line(it.entry()),
                                histories.getOrDefault(it.entry().entry().stream(), ""),
                                it.before() == null ? null : line(it.before()),
                                it.day(),
                                it.firm(),
                                it.delay(),
                                it.changes()))
                        .toList());
        return "assurance/audit-clues";
    }

    @GetMapping("/audit/clues.csv")
    @ExpensiveExport
    void csv(RedFlagQuery typed, HttpServletResponse response) throws IOException {
        RedFlags.Filter filter = typed.on(calendar.today());
        redFlags.scanNew(UNTIL_WHOLE);
        PageOf<FlaggedEntry> first = redFlags.page(filter, null, PageLimit.MAX);
        csvDownload.send(
                "/audit/clues?" + RedFlagQuery.query(filter),
                "clues",
                COLUMNS,
                PageOf.all(after ->
                        (after == null ? first : redFlags.page(filter, after, PageLimit.MAX)).with(this::lines)),
                response);
    }

    @GetMapping("/audit/clues.json")
    @ExpensiveExport
    ResponseEntity<List<RedFlagJson>> json(RedFlagQuery typed) {
        RedFlags.Filter filter = typed.on(calendar.today());
        redFlags.scanNew(UNTIL_WHOLE);
        List<RedFlagJson> all = PageOf.all(after -> redFlags.page(filter, after, PageLimit.MAX))
                .map(this::json)
                .toList();
        accessLog.exported("/audit/clues?" + RedFlagQuery.query(filter), "json");
        return ResponseEntity.ok()
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"clues.json\"")
                .contentType(MediaType.APPLICATION_JSON)
                .body(all);
    }

    @GetMapping("/api/audit/clues")
    @ResponseBody
    @Operation(
            operationId = "clue_data",
            summary = "List the red flags in the audit log, newest first",
            description = "`from` and `to` are inclusive dates. The default is the year up to today.")
    PageOf<RedFlagJson> data(
            @ParameterObject RedFlagQuery typed,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        redFlags.scanNew(UNTIL_WHOLE);
        return redFlags.page(typed.on(calendar.today()), after, PageLimit.of(limit))
                .map(this::json);
    }

    private RedFlagJson json(FlaggedEntry it) {
        return new RedFlagJson(
                AuditEntryJson.of(it.entry(), calendar),
                it.before() == null ? null : AuditEntryJson.of(it.before(), calendar),
                it.day(),
                it.firm(),
                it.delay(),
                it.changes());
    }

    private List<List<@Nullable Object>> lines(List<FlaggedEntry> page) {
        Map<String, String> histories = histories(page);
        return page.stream()
                .map(it -> cells(it, histories.get(it.entry().entry().stream())))
                .toList();
    }

    private List<@Nullable Object> cells(FlaggedEntry it, @Nullable String history) {
        DescribedEntry entry = it.entry();
        DescribedEntry before = it.before();
        return Arrays.<@Nullable Object>asList(
                calendar.at(entry.entry().at())
                        .toLocalDateTime()
                        .withNano(0)
                        .toString()
                        .replace('T', ' '),
                entry.who() == null ? null : entry.who().displayName(),
                entry.who() == null ? null : entry.who().username(),
                entry.sentence(),
                history,
                entry.entry().seq(),
                it.day(),
                before == null ? null : before.sentence(),
                before == null ? null : before.entry().seq(),
                entry.entry().hash(),
                it.firm() == null ? null : it.firm().name(),
                it.firm() == null
                        ? null
                        : messages.getMessage(matchKey(it.firm()), null, LocaleContextHolder.getLocale()),
                it.changes().stream().map(EntryChanges.ChangedValue::line).collect(Collectors.joining("; ")),
                it.delay() == null ? null : it.delay().days(),
                it.delay() == null ? null : it.delay().amount());
    }

    private Map<String, String> histories(List<FlaggedEntry> found) {
        return names.streamLabels(
                found.stream().map(it -> it.entry().entry().stream()).distinct().toList());
    }

    /** The message key that explains how two names were matched to one firm. */
    private static String matchKey(Firm firm) {
        return firm.registered() ? "analysis.clues.firm.registered" : "analysis.clues.firm.named";
    }

    private static HistoryLine line(DescribedEntry describedEntry) {
        return HistoryLine.of(describedEntry, describedEntry.path());
    }
}
