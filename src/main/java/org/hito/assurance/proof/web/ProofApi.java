package org.hito.assurance.proof.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.Proofs;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.web.ExpensiveExport;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Proofs as one file each. */
@RestController
class ProofApi {

    private static final String ZIP = "application/zip";

    private final Proofs proofs;
    private final SendProof send;

    ProofApi(Proofs proofs, SendProof send) {
        this.proofs = proofs;
        this.send = send;
    }

    @TodayOnly
    @GetMapping(path = "/api/rounds/{id}/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(
            operationId = "proofOfDecision",
            summary =
                    "All that is needed to check a decision without this server: java Verify.java in the unpacked folder")
    void ofDecision(@PathVariable String id, HttpServletResponse response) throws IOException {
        send.to(response, "/rounds/" + id, proofs.ofDecision(Ids.of(id, "problem.round-not-found")), null);
    }

    @TodayOnly
    @GetMapping(path = "/api/initiatives/{id}/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(operationId = "proofOfInitiative", summary = "The same for an initiative; for its team and auditors")
    void ofInitiative(@PathVariable String id, HttpServletResponse response) throws IOException {
        send.to(response, "/initiatives/" + id, proofs.ofInitiative(Ids.ofInitiative(id)), null);
    }

    @GetMapping(path = "/api/audit/proof.zip", produces = ZIP)
    @ExpensiveExport
    @Operation(operationId = "proofOfEverything", summary = "The same for the whole community; for auditors")
    void ofEverything(HttpServletResponse response) throws IOException {
        send.to(response, "/audit", proofs.ofEverything(), null);
    }
}
