package org.hito.project.document.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Serves the closing report of a project to users who may see the project's details. */
@Controller
class ClosingReportPages {

    private final ClosingReport report;

    ClosingReportPages(ClosingReport report) {
        this.report = report;
    }

    @GetMapping({"/projects/{id}/report.pdf", "/api/projects/{id}/report.pdf"})
    @Operation(summary = "Download the closing report of a project")
    ResponseEntity<byte[]> print(@PathVariable String id) {
        return ResponseEntity.ok()
                .header("Content-Disposition", "attachment; filename=\"project-report.pdf\"")
                .contentType(MediaType.APPLICATION_PDF)
                .body(report.print(Ids.of(id, "problem.project-not-found")));
    }
}
