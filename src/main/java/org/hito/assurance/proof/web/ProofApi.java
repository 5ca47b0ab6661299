package org.hito.assurance.proof.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.ProofZipDownload;
import org.hito.assurance.proof.Proofs;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that download proofs: ZIP files that auditors verify offline. */
@RestController
class ProofApi {

    private static final String ZIP = "application/zip";

    private final Proofs proofs;
    private final ProofZipDownload proofZipDownload;

    ProofApi(Proofs proofs, ProofZipDownload proofZipDownload) {
        this.proofs = proofs;
        this.proofZipDownload = proofZipDownload;
    }

    @TodayOnly
    @GetMapping(path = "/api/rounds/{id}/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(
            summary = "Download the proof of a decision",
            description = "To verify it without this server, unpack it and run `java Verify.java`.")
    void ofDecision(@PathVariable String id, HttpServletResponse response) throws IOException {
        proofZipDownload.to(response, "/rounds/" + id, proofs.ofDecision(Ids.of(id, "problem.round-not-found")), null);
    }

    @TodayOnly
    @GetMapping(path = "/api/initiatives/{id}/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(summary = "Download the proof of an initiative's history", description = "For its team and auditors.")
    void ofInitiative(@PathVariable String id, HttpServletResponse response) throws IOException {
        proofZipDownload.to(response, "/initiatives/" + id, proofs.ofInitiative(Ids.ofInitiative(id)), null);
    }

    @GetMapping(path = "/api/audit/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(summary = "Download the proof of the whole audit log", description = "For auditors.")
    void ofEverything(HttpServletResponse response) throws IOException {
        proofZipDownload.to(response, "/audit", proofs.ofEverything(), null);
    }
}
