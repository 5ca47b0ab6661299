package org.hito.organisation.sheet.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.sheet.Column;
import org.hito.organisation.sheet.ImportDetails;
import org.hito.organisation.sheet.OrganisationImport;
import org.hito.organisation.sheet.OrganisationImportCorrections;
import org.hito.organisation.sheet.OrganisationImportLoader;
import org.hito.organisation.sheet.OrganisationImporter;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/**
 * The REST endpoints for importing organisations from a spreadsheet. One call uploads and validates the file, and a second
 * call confirms the import.
 */
@RestController
@RequestMapping("/api/actor-imports")
class ImportApi {

    private final OrganisationImporter importer;
    private final OrganisationImportLoader imports;
    private final OrganisationImportCorrections corrections;
    private final ImportJson json;
    private final ImportDetails details;

    ImportApi(
            OrganisationImporter importer,
            OrganisationImportLoader imports,
            OrganisationImportCorrections corrections,
            ImportJson json,
            ImportDetails details) {
        this.importer = importer;
        this.imports = imports;
        this.corrections = corrections;
        this.json = json;
        this.details = details;
    }

    @NotACommand(NotACommand.Reason.UPLOAD)
    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @Operation(
            summary = "Upload and validate a spreadsheet of organisations",
            description = "Nothing is registered yet. The upload replaces your previous unconfirmed file.")
    ResponseEntity<ImportJson.Read> preview(
            @RequestParam MultipartFile file,
            @Parameter(description = "The value for all rows, if the file has no such column")
                    @RequestParam(required = false)
                    @Nullable
                    ActorKind kind,
            @Parameter(
                            description =
                                    "The field of each column, from left to right; empty for an unused column. By default"
                                            + " the headings decide")
                    @RequestParam(required = false)
                    @Nullable
                    List<@Nullable Column> columns,
            @Parameter(description = "An initiative that you direct, and that the organisations will join")
                    @RequestParam(required = false)
                    @Nullable
                    UUID initiative,
            @ParameterObject ImportOptions options) {
        OrganisationImport read =
                importer.read(UploadedFile.of(file), options.toAnswers().withColumns(columns), kind, initiative);
        return ResponseEntity.created(URI.create("/api/actor-imports/" + read.id()))
                .body(json.view(read));
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read your uploaded file of organisations with its invalid rows")
    ImportJson.Read read(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        OrganisationImport read = find(id);
        return json.of(read, after, limit == null ? PageLimit.MAX : PageLimit.of(limit));
    }

    @GetMapping("/{id}/similar")
    @Operation(
            summary = "List the imported rows that may be duplicates",
            description = "These rows are valid, but their names resemble a registered organisation or another row.")
    PageOf<ImportJson.Line> similar(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        OrganisationImport read = find(id);
        return imports.similar(read, after, PageLimit.of(limit)).map(it -> json.line(read, it));
    }

    @GetMapping("/{id}/corrections")
    @Operation(
            summary = "List the imported rows that differ from the register",
            description =
                    "Shows the differences by field. These rows count as invalid, because they add no organisation.")
    PageOf<OrganisationImportCorrections.Corrected> corrections(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return corrections.of(find(id), after, PageLimit.of(limit));
    }

    @GetMapping("/{id}/replaced-codes")
    @Operation(summary = "List the stored activity codes that confirming the import will replace")
    PageOf<ImportDetails.ReplacedCodes> replacedCodes(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return details.replacedCodes(find(id), after, PageLimit.of(limit));
    }

    private OrganisationImport find(String id) {
        return imports.get(Ids.of(id, "problem.actor-import-not-found"));
    }
}
