package org.hito.project.document.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.hito.project.document.ReadProjectSheet;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that returns a project sheet: the frozen description of a project that was submitted to a council. */
@RestController
class ProjectSheetApi {

    private final ReadProjectSheet read;

    ProjectSheetApi(ReadProjectSheet read) {
        this.read = read;
    }

    @GetMapping("/api/projects/{id}/sheets/{number}")
    @Operation(operationId = "sheet_sheet", summary = "Read a project sheet as it was submitted")
    ReadProjectSheet.Sheet sheet(@PathVariable String id, @PathVariable int number) {
        return read.of(Ids.of(id, "problem.project-not-found"), number);
    }
}
