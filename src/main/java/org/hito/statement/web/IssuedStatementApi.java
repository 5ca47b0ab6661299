package org.hito.statement.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.document.FileDownload;
import org.hito.finance.statement.IssuedStatement;
import org.hito.finance.statement.IssuedStatements;
import org.hito.finance.statement.StatementFormat;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.statement.export.StatementFiles;
import org.hito.statement.funder.FunderStatements;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that list the statements issued to funders and download their files. */
@RestController
class IssuedStatementApi {

    private final FunderStatements statements;
    private final IssuedStatements issued;
    private final StatementFiles files;

    IssuedStatementApi(FunderStatements statements, IssuedStatements issued, StatementFiles files) {
        this.statements = statements;
        this.issued = issued;
        this.files = files;
    }

    @GetMapping("/api/actors/{id}/statements")
    @Operation(
            summary = "List the statements that were issued to a funder, newest first",
            description = "Only those of which the caller may read all initiatives.")
    PageOf<IssuedStatement> issuedStatements(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return issued.page(statements.funder(id).id(), after, PageLimit.of(limit));
    }

    @GetMapping("/api/actors/{id}/statements/{statement}")
    @Operation(summary = "Get the number, scope and hashes of an issued statement")
    IssuedStatement issuedStatement(@PathVariable String id, @PathVariable String statement) {
        return issued.readable(statements.funder(id).id(), statement);
    }

    @GetMapping({"/actors/{id}/statements/{statement}/{format}", "/api/actors/{id}/statements/{statement}/{format}"})
    @Operation(
            summary = "Download a file of an issued statement",
            description = "The format is `pdf`, `xlsx` or `json`. A file that no longer has its hash is refused.")
    @ApiResponse(
            responseCode = "200",
            description = "The file",
            content = {
                @Content(mediaType = MediaType.APPLICATION_PDF_VALUE),
                @Content(mediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
                @Content(mediaType = MediaType.APPLICATION_JSON_VALUE, schema = @Schema(type = "object"))
            })
    void issuedStatementFile(
            @PathVariable String id,
            @PathVariable String statement,
            @PathVariable String format,
            HttpServletResponse response)
            throws IOException {
        IssuedStatement found = issuedStatement(id, statement);
        StatementFormat file =
                StatementFormat.ofExtension(format).orElseThrow(() -> new NotFound("problem.statement-format"));
        new FileDownload(files.name(found, file), file.mediaType(), found.sha256(file), issued.file(found, file))
                .send(response);
    }
}
