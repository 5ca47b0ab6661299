package org.hito.assurance.proof;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hito.assurance.proof.Proofs.Proof;
import org.hito.audit.AccessAuditWriter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Sends a proof (a ZIP file that auditors verify offline) as an HTTP download, and records the export in the audit log. */
@Component
public class ProofZipDownload {

    private final AccessAuditWriter accessLog;

    ProofZipDownload(AccessAuditWriter accessLog) {
        this.accessLog = accessLog;
    }

    /**
     * @param about the path of the proof's subject
     * @param made the prepared file, or null. The proof is then written to a temporary file first, because many clients
     *     would take an interrupted download for complete
     */
    public void to(HttpServletResponse response, String about, Proof proof, @Nullable Path made) throws IOException {
        accessLog.exported(about, "zip");
        if (made != null) {
            send(response, proof, made);
            return;
        }
        Path written = Files.createTempFile("hito-proof", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(written)) {
                proof.writeTo(out, percent -> {});
            }
            send(response, proof, written);
        } finally {
            Files.delete(written);
        }
    }

    private static void send(HttpServletResponse response, Proof proof, Path file) throws IOException {
        response.setContentType("application/zip");
        response.setHeader("Content-Disposition", "attachment; filename=\"" + proof.file() + "\"");
        response.setContentLengthLong(Files.size(file));
        Files.copy(file, response.getOutputStream());
    }
}
