package org.hito.integration.table.web;

import static org.hito.platform.download.ExpensiveExport.Allowance.LIVE_TABLES;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirement;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AccessAuditWriter;
import org.hito.audit.record.LiveTables;
import org.hito.integration.table.LiveTableCatalogue;
import org.hito.integration.table.LiveTableFileWriter;
import org.hito.integration.table.LiveTableReader;
import org.hito.integration.table.TableDescription;
import org.hito.platform.Ids;
import org.hito.platform.RequestPaths;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints that serve the live tables (data feeds for Excel and Power BI). The files are also served outside
 * {@code /api}, for the links on pages.
 */
@RestController
@SecurityRequirement(name = "bearer")
@SecurityRequirement(name = "basic")
@ApiTag(ApiSubject.TABLES)
class TableApi {

    /** @param items each has one property for each column of the table */
    record LiveTableRows(
            List<Map<String, @Nullable Object>> items,
            @Nullable String next) {}

    private final LiveTables tables;
    private final LiveTableCatalogue catalogue;
    private final LiveTableReader reader;
    private final AccessAuditWriter log;
    private final CommunityCalendar calendar;

    TableApi(
            LiveTables tables,
            LiveTableCatalogue catalogue,
            LiveTableReader reader,
            AccessAuditWriter log,
            CommunityCalendar calendar) {
        this.tables = tables;
        this.catalogue = catalogue;
        this.reader = reader;
        this.log = log;
        this.calendar = calendar;
    }

    @GetMapping("/api/tables")
    @Operation(summary = "List the live tables and their columns")
    PageOf<TableDescription> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(catalogue.all(), after, PageLimit.of(limit), TableDescription::name);
    }

    @GetMapping("/api/tables/{name}.json")
    @Operation(summary = "Read a page of the rows of a table")
    LiveTableRows rows(
            @PathVariable String name,
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit,
            HttpServletRequest request) {
        UUID only = initiativeId(initiative);
        var page = reader.page(tables.get(name), only, after, PageLimit.of(limit));
        if (after == null || after.isEmpty()) {
            log.exported(loggedPath(request, only), "json");
        }
        return new LiveTableRows(page.items(), page.next());
    }

    @GetMapping({"/api/tables/{name}.csv", "/tables/{name}.csv"})
    @ExpensiveExport(LIVE_TABLES)
    @Operation(summary = "Download a whole table as a CSV file")
    @ApiResponse(
            responseCode = "200",
            description = "The rows that the caller may read",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")))
    void csv(
            @PathVariable String name,
            @RequestParam(required = false) @Nullable String initiative,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        open(name, initiativeId(initiative), "csv", request)
                .writeCsv(attach(name + ".csv", "text/csv;charset=UTF-8", response));
    }

    @GetMapping({"/api/tables/{name}.xlsx", "/tables/{name}.xlsx"})
    @ExpensiveExport(LIVE_TABLES)
    @Operation(summary = "Download a whole table as an Excel workbook")
    @ApiResponse(
            responseCode = "200",
            description = "The rows that the caller may read",
            content =
                    @Content(mediaType = XlsxSheet.CONTENT_TYPE, schema = @Schema(type = "string", format = "binary")))
    void xlsx(
            @PathVariable String name,
            @RequestParam(required = false) @Nullable String initiative,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        open(name, initiativeId(initiative), "xlsx", request)
                .writeXlsx(() -> attach(name + ".xlsx", XlsxSheet.CONTENT_TYPE, response));
    }

    private LiveTableFileWriter open(
            String name, @Nullable UUID initiative, String format, HttpServletRequest request) {
        LiveTables.Declared table = tables.get(name);
        LiveTableFileWriter file = new LiveTableFileWriter(
                catalogue.get(name), calendar.zone(), after -> reader.batch(table, initiative, after));
        log.exported(loggedPath(request, initiative), format);
        return file;
    }

    private static OutputStream attach(String fileName, String type, HttpServletResponse response) throws IOException {
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + fileName + "\"");
        response.setContentType(type);
        return response.getOutputStream();
    }

    private static @Nullable UUID initiativeId(@Nullable String parameter) {
        return Ids.filter(parameter)
                .orElseThrow(() -> new BadInput("problem.live-table-initiative"))
                .id();
    }

    private static String loggedPath(HttpServletRequest request, @Nullable UUID initiative) {
        return RequestPaths.of(request) + (initiative == null ? "" : "?initiative=" + initiative);
    }
}
