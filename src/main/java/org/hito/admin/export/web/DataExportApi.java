package org.hito.admin.export.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.admin.export.CommunityDataExport;
import org.hito.platform.download.ExpensiveExport;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that streams the export of all of the community's data. */
@RestController
class DataExportApi {

    private static final String ZIP = "application/zip";

    private final CommunityDataExport communityDataExport;

    DataExportApi(CommunityDataExport communityDataExport) {
        this.communityDataExport = communityDataExport;
    }

    @GetMapping(path = "/api/community/export.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(
            operationId = "takeout_take",
            summary = "Export all of the community's data as JSON, CSV and files",
            description = "For administrators.")
    void take(HttpServletResponse response) throws IOException {
        communityDataExport.begin();
        zip(response);
        communityDataExport.to(response.getOutputStream());
    }

    static void zip(HttpServletResponse response) {
        response.setContentType(ZIP);
        response.setHeader("Content-Disposition", "attachment; filename=\"hito.zip\"");
    }
}
