package org.hito.assurance.search.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.assurance.search.OcelExport;
import org.hito.audit.AccessAuditWriter;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that exports the audit log for process mining tools. */
@RestController
class EventLogApi {

    private final OcelExport ocelExport;
    private final AccessAuditWriter accessLog;

    EventLogApi(OcelExport ocelExport, AccessAuditWriter accessLog) {
        this.ocelExport = ocelExport;
        this.accessLog = accessLog;
    }

    @GetMapping("/api/audit/events.ocel.json")
    @ExpensiveExport
    @Operation(
            summary = "Export the audit log as an OCEL 2.0 event log",
            description = "Covers one initiative or, for auditors, all streams. `from` and `to` are inclusive dates.")
    @ApiResponse(
            responseCode = "200",
            description = "The event log",
            content = @Content(schema = @Schema(implementation = OcelLog.class)))
    void events(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to,
            HttpServletResponse response)
            throws IOException {
        UUID of = initiative == null || initiative.isBlank() ? null : Ids.ofInitiative(initiative);
        OcelExport.Query query = new OcelExport.Query(of, from, to);
        ocelExport.mayRead(query);
        accessLog.exported("/api/audit/events.ocel.json" + (of == null ? "" : "?initiative=" + of), "ocel");
        response.setContentType("application/json");
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.setHeader("Content-Disposition", "attachment; filename=\"events.ocel.json\"");
        ocelExport.write(query, response.getWriter());
    }
}
