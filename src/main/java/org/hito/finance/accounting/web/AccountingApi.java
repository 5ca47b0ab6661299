package org.hito.finance.accounting.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.net.URI;
import org.hito.command.NotACommand;
import org.hito.finance.accounting.AccountingImporter;
import org.hito.finance.accounting.AccountingImports;
import org.hito.finance.accounting.AccountingReport;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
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
 * The REST endpoints with which an initiative's team uploads an accounting spreadsheet and previews its import.
 * {@code ConfirmAccountingImport} then records the rows.
 */
@RestController
@RequestMapping("/api/initiatives/{id}/movements/imports")
class AccountingApi {

    private final AccountingImporter importer;
    private final AccountingImports imports;

    AccountingApi(AccountingImporter importer, AccountingImports imports) {
        this.importer = importer;
        this.imports = imports;
    }

    @NotACommand(NotACommand.Reason.UPLOAD)
    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @Operation(
            summary = "Upload an accounting file and compare it with the receipts and expenses of an initiative",
            description =
                    "Nothing is recorded yet. The upload replaces your previous file for this initiative. The answer `row.7:LEAVE_OUT`, `ENTRY` or `OTHER_PAYMENT` overrules a row. `rows.C:value` chooses rows by a column, with `|` between several values. `total.received:50000000` and `total.spent` give the accountant's totals.")
    ResponseEntity<AccountingReport> upload(
            @PathVariable String id,
            @RequestParam MultipartFile file,
            @ParameterObject ImportOptions options,
            @Parameter(description = "Whether to apply the answers of earlier imports of this layout")
                    @RequestParam(defaultValue = "false")
                    boolean remember) {
        Upload upload = importer.store(Ids.ofInitiative(id), UploadedFile.of(file), options.toAnswers(), remember);
        return ResponseEntity.created(URI.create("/api" + importer.previewPath(upload)))
                .body(imports.preview(upload).report());
    }

    /** Rejects a request without a file, after the permission check. */
    @Hidden
    @PostMapping
    @NotACommand(NotACommand.Reason.UPLOAD)
    void withoutFile(@PathVariable String id) {
        importer.authorised(Ids.ofInitiative(id));
        throw new BadInput("problem.import-no-file");
    }

    @GetMapping("/{upload}")
    @TodayOnly
    @Operation(summary = "Compare your uploaded accounting file with the current receipts and expenses")
    AccountingReport preview(@PathVariable String id, @PathVariable String upload) {
        return imports.preview(importer.open(id, upload)).report();
    }
}
