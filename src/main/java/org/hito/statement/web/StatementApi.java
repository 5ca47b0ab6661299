package org.hito.statement.web;

import io.swagger.v3.oas.annotations.Operation;
import java.nio.charset.StandardCharsets;
import org.hito.audit.AccessAuditWriter;
import org.hito.finance.statement.StatementScope;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.XlsxSheet;
import org.hito.statement.export.StatementFiles;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatements;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that return a funder's statement (how its contributions were used) as JSON and as files. */
@RestController
class StatementApi {

    private final FunderStatements statements;
    private final StatementFiles files;
    private final AccessAuditWriter accessLog;

    StatementApi(FunderStatements statements, StatementFiles files, AccessAuditWriter accessLog) {
        this.statements = statements;
        this.files = files;
        this.accessLog = accessLog;
    }

    @GetMapping("/api/actors/{id}/statement")
    @Operation(
            summary = "Get the statement of a funder",
            description =
                    "Covers the contributions that the caller may read. Totals are cash: balance = openingBalance + received - spent - spentByProjects.")
    FunderStatement get(@PathVariable String id, @ParameterObject StatementScope scope) {
        return statements.of(id, scope);
    }

    @GetMapping({"/actors/{id}/statement.pdf", "/api/actors/{id}/statement.pdf"})
    @ExpensiveExport
    @Operation(summary = "Download the statement of a funder as a PDF")
    ResponseEntity<byte[]> pdf(@PathVariable String id, @ParameterObject StatementScope scope) {
        FunderStatement statement = statements.of(id, scope);
        return download(statement, scope, "pdf")
                .contentType(MediaType.APPLICATION_PDF)
                .body(files.pdf(statement, scope));
    }

    @GetMapping({"/actors/{id}/statement.xlsx", "/api/actors/{id}/statement.xlsx"})
    @ExpensiveExport
    @Operation(summary = "Download the statement of a funder as a workbook")
    ResponseEntity<byte[]> xlsx(@PathVariable String id, @ParameterObject StatementScope scope) {
        FunderStatement statement = statements.of(id, scope);
        return download(statement, scope, "xlsx")
                .contentType(MediaType.parseMediaType(XlsxSheet.CONTENT_TYPE))
                .body(files.xlsx(statement, scope));
    }

    private ResponseEntity.BodyBuilder download(FunderStatement statement, StatementScope scope, String format) {
        accessLog.exported("/actors/" + statement.funder().id() + "/statement" + scope.query(), format);
        return ResponseEntity.ok()
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(files.name(statement) + "." + format, StandardCharsets.UTF_8)
                                .build()
                                .toString());
    }
}
