package org.hito.statement.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.ProofZipDownload;
import org.hito.finance.statement.StatementScope;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatements;
import org.hito.statement.proof.StatementProofs;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that downloads the proof of a funder's statement: a ZIP file that can be verified offline. */
@RestController
class StatementProofApi {

    private final FunderStatements statements;
    private final StatementProofs proofs;
    private final ProofZipDownload proofZipDownload;

    StatementProofApi(FunderStatements statements, StatementProofs proofs, ProofZipDownload proofZipDownload) {
        this.statements = statements;
        this.proofs = proofs;
        this.proofZipDownload = proofZipDownload;
    }

    @TodayOnly
    @GetMapping(
            path = {"/api/actors/{id}/statement/proof.zip", "/actors/{id}/statement/proof.zip"},
            produces = "application/zip")
    @ExpensiveExport
    @Operation(
            summary = "Download the proof of a funder's statement",
            description =
                    "For the readers of the statement. To verify it offline, unpack it and run `java Verify.java`.")
    void download(@PathVariable String id, @ParameterObject StatementScope scope, HttpServletResponse response)
            throws IOException {
        FunderStatement statement = statements.of(id, scope);
        proofZipDownload.to(
                response,
                "/actors/" + statement.funder().id() + "/statement" + scope.query(),
                proofs.of(statement, scope),
                null);
    }
}
