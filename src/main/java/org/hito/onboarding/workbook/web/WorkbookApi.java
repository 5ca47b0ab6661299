package org.hito.onboarding.workbook.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.onboarding.workbook.InitiativeImporter;
import org.hito.onboarding.workbook.WorkbookImports;
import org.hito.onboarding.workbook.WorkbookPreview;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** Uploads and previews the workbook of an existing initiative, for its director. A command confirms it. */
@RestController
@RequestMapping("/api/workbook-imports")
class WorkbookApi {

    private final InitiativeImporter importer;
    private final WorkbookImports workbooks;
    private final Imports imports;

    WorkbookApi(InitiativeImporter importer, WorkbookImports workbooks, Imports imports) {
        this.importer = importer;
        this.workbooks = workbooks;
        this.imports = imports;
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(
            summary = "Upload the workbook of an existing initiative, with its projects, indicators, plans and money",
            description =
                    "Nothing is recorded yet. The response has the errors, or the status and totals after the import.")
    ResponseEntity<WorkbookPreview> upload(
            @RequestParam List<MultipartFile> file,
            @Parameter(
                            description =
                                    "An initiative that was brought in earlier. Without it, the workbook brings in a new one")
                    @RequestParam(required = false)
                    @Nullable
                    String initiative,
            @ParameterObject @ModelAttribute ImportOptions options) {
        UUID scope = initiative == null ? null : Ids.ofInitiative(initiative);
        Upload upload =
                imports.store(importer, scope, UploadedFile.of(file), options.toAnswers(), (stored, task) -> stored);
        return ResponseEntity.created(URI.create("/api/workbook-imports/" + upload.id()))
                .body(workbooks.preview(upload));
    }

    @GetMapping("/{id}")
    @TodayOnly
    @Operation(summary = "Preview your uploaded workbook again")
    WorkbookPreview preview(@PathVariable String id) {
        return workbooks.preview(imports.open(importer, Ids.of(id, "problem.import-not-found")));
    }
}
