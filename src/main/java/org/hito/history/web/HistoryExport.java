package org.hito.history.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hito.audit.AccessAuditWriter;
import org.hito.history.AuditExportColumns;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.page.InitiativeFrame;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.Csv;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Exports an initiative's history as CSV or JSON, with the page's filter and limited to what the user may see. Reads page by
 * page, so any length works. The first CSV columns are machine-readable; each later one has a single fact as readable text.
 */
@Controller
class HistoryExport {

    private static final List<String> COLUMNS =
            List.of("seq", "at", "who", "event", "summary", "reference", "evidence", "data", "hash");

    private final InitiativeFrames frames;
    private final InitiativeHistory history;
    private final AuditExportColumns auditExportColumns;
    private final AuditEntryJsonWriter entries;
    private final AccessAuditWriter accessLog;
    private final JsonMapper json;
    private final CommunityCalendar calendar;

    HistoryExport(
            InitiativeFrames frames,
            InitiativeHistory history,
            AuditExportColumns auditExportColumns,
            AuditEntryJsonWriter entries,
            AccessAuditWriter accessLog,
            JsonMapper json,
            CommunityCalendar calendar) {
        this.frames = frames;
        this.history = history;
        this.auditExportColumns = auditExportColumns;
        this.entries = entries;
        this.accessLog = accessLog;
        this.json = json;
        this.calendar = calendar;
    }

    @GetMapping("/initiatives/{id}/history.csv")
    @ExpensiveExport
    void csv(@PathVariable String id, InitiativeHistoryQuery asked, HttpServletResponse response) throws IOException {
        InitiativeFrame frame = begin(id, asked, "csv", "text/csv", response);
        PrintWriter out = response.getWriter();
        out.write('\ufeff');
        out.write(Csv.downloadLine(Stream.concat(COLUMNS.stream(), auditExportColumns.headings().stream())
                .toArray()));
        each(frame, asked, page -> lines(page, out));
    }

    private void lines(List<DescribedEntry> page, PrintWriter out) {
        List<List<@Nullable Object>> factCells =
                auditExportColumns.of(page.stream().map(DescribedEntry::entry).toList());
        for (int n = 0; n < page.size(); n++) {
            AuditEntryJson entry = AuditEntryJson.of(page.get(n), calendar);
            List<@Nullable Object> cells = new ArrayList<>();
            cells.add(entry.seq());
            cells.add(entry.at());
            cells.add(entry.actor().username());
            cells.add(entry.event());
            cells.add(entry.summary());
            cells.add(entry.reference());
            cells.add(String.join(" ", entry.evidence().values()));
            cells.add(json.writeValueAsString(entry.data()));
            cells.add(entry.hash());
            cells.addAll(factCells.get(n));
            out.write(Csv.downloadLine(cells.toArray()));
        }
    }

    @GetMapping("/initiatives/{id}/history.json")
    @ExpensiveExport
    void json(@PathVariable String id, InitiativeHistoryQuery asked, HttpServletResponse response) throws IOException {
        InitiativeFrame frame = begin(id, asked, "json", "application/json", response);
        entries.write(PageOf.all(next -> page(frame, asked, next)), response.getWriter());
    }

    private InitiativeFrame begin(
            String id, InitiativeHistoryQuery query, String format, String type, HttpServletResponse response) {
        InitiativeFrame frame = frames.of(Ids.ofInitiative(id));
        accessLog.exported(frame.path() + "/history" + query.query(), format);
        response.setContentType(type);
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.setHeader("Content-Disposition", "attachment; filename=\"" + frame.reference() + "." + format + "\"");
        return frame;
    }

    private void each(InitiativeFrame frame, InitiativeHistoryQuery query, Consumer<List<DescribedEntry>> write) {
        String next = null;
        do {
            PageOf<DescribedEntry> page = page(frame, query, next);
            write.accept(page.items());
            next = page.next();
        } while (next != null);
    }

    private PageOf<DescribedEntry> page(InitiativeFrame frame, InitiativeHistoryQuery query, @Nullable String next) {
        return history.page(frame.id(), query.filter(calendar, false), next, PageLimit.MAX);
    }
}
