package org.hito.assurance.search.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.assurance.search.AuditSearch;
import org.hito.audit.AccessAuditWriter;
import org.hito.history.AuditExportColumns;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.history.web.AuditEntryJsonWriter;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.Csv;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/** Exports the results of an audit log search: as CSV with one column per field, or as JSON with all data. */
@Controller
class AuditSearchExport {

    /** A format that spreadsheets can parse, in the community's time zone. */
    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private static final List<String> COLUMNS =
            List.of("at", "who", "username", "kind", "sentence", "history", "entry");

    private final AuditSearch search;
    private final AuditExportColumns auditExportColumns;
    private final AuditNames names;
    private final AccessAuditWriter accessLog;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final AuditEntryJsonWriter entries;

    AuditSearchExport(
            AuditSearch search,
            AuditExportColumns auditExportColumns,
            AuditNames names,
            AccessAuditWriter accessLog,
            CommunityCalendar calendar,
            MessageSource texts,
            AuditEntryJsonWriter entries) {
        this.search = search;
        this.auditExportColumns = auditExportColumns;
        this.names = names;
        this.accessLog = accessLog;
        this.calendar = calendar;
        this.texts = texts;
        this.entries = entries;
    }

    @GetMapping("/audit/search.csv")
    @ExpensiveExport
    void csv(AuditSearchQuery asked, HttpServletResponse response) throws IOException {
        Function<@Nullable String, PageOf<DescribedEntry>> pages = search.pages(asked.toCriteria(), PageLimit.MAX);
        PageOf<DescribedEntry> first = pages.apply(null);
        PrintWriter out = begin(asked, "csv", "text/csv", response);
        out.write('\ufeff');
        out.write(Csv.downloadLine(Stream.concat(
                        COLUMNS.stream().map(it -> text("portfolio.audit.search.column." + it, it)),
                        Stream.concat(
                                auditExportColumns.headings().stream(),
                                Stream.of(text("portfolio.entry.hash", "hash"))))
                .toArray()));
        each(pages, first, page -> lines(page, out));
    }

    private void lines(List<DescribedEntry> page, PrintWriter out) {
        Map<String, String> histories =
                names.streamLabels(page.stream().map(it -> it.entry().stream()).toList());
        List<List<@Nullable Object>> factCells =
                auditExportColumns.of(page.stream().map(DescribedEntry::entry).toList());
        for (int n = 0; n < page.size(); n++) {
            DescribedEntry it = page.get(n);
            String kind = AuditSearch.kind(it.entry().event());
            List<@Nullable Object> cells = new ArrayList<>();
            cells.add(MOMENT.format(calendar.at(it.entry().at())));
            cells.add(it.who() == null ? text("audit.process", "") : it.who().displayName());
            cells.add(it.who() == null ? null : it.who().username());
            cells.add(text("portfolio.history.kind." + kind, kind));
            cells.add(it.sentence());
            cells.add(histories.get(it.entry().stream()));
            cells.add(it.entry().seq());
            cells.addAll(factCells.get(n));
            cells.add(it.entry().hash());
            out.write(Csv.downloadLine(cells.toArray()));
        }
    }

    @GetMapping("/audit/search.json")
    @ExpensiveExport
    void json(AuditSearchQuery asked, HttpServletResponse response) throws IOException {
        Stream<DescribedEntry> found = PageOf.all(search.pages(asked.toCriteria(), PageLimit.MAX));
        entries.write(found, begin(asked, "json", "application/json", response));
    }

    /** Starts the download. Call it only after all checks that can reject the request. */
    private PrintWriter begin(AuditSearchQuery searchQuery, String format, String type, HttpServletResponse response)
            throws IOException {
        String query = searchQuery.query();
        accessLog.exported("/audit/search" + (query.isEmpty() ? "" : "?" + query), format);
        response.setContentType(type);
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.setHeader("Content-Disposition", "attachment; filename=\"trail." + format + "\"");
        return response.getWriter();
    }

    private void each(
            Function<@Nullable String, PageOf<DescribedEntry>> pages,
            PageOf<DescribedEntry> first,
            Consumer<List<DescribedEntry>> write) {
        write.accept(first.items());
        for (String next = first.next(); next != null; ) {
            PageOf<DescribedEntry> page = pages.apply(next);
            write.accept(page.items());
            next = page.next();
        }
    }

    private String text(String key, String otherwise) {
        return String.valueOf(texts.getMessage(key, null, otherwise, LocaleContextHolder.getLocale()));
    }
}
