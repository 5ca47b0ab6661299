package org.hito.assurance.proof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.audit.AuditedValue;
import org.hito.audit.Difference;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records in a proof (a ZIP file that auditors verify offline) that differ from their audit entries. The verifier
 * inside the ZIP finds the same ones.
 */
final class ProofDifferenceFinder {

    private static final String SEALED = "sealed";
    private static final String MODEL = "model";

    private ProofDifferenceFinder() {}

    /** Call this after the documents are written, because only then are they hashed. */
    static List<Difference> of(ProofContents proofContents, ProofZip written) {
        List<Difference> found = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (AuditedValue it : proofContents.records()) {
            if (it.differs() != null) {
                found.add(it.differs());
                reported.add(it.stream() + " " + it.seq() + " " + it.at());
            }
        }
        for (ProofDocument it : proofContents.papers()) {
            AuditValueLocation auditValueLocation = it.sealed();
            if (auditValueLocation != null && auditValueLocation.sha256() != null) {
                String now = it.missing() ? null : written.sha256(it.path());
                if (!auditValueLocation.sha256().equals(now)
                        && reported.add(auditValueLocation.stream().name() + " " + auditValueLocation.entry() + " "
                                + auditValueLocation.at())) {
                    found.add(differs(it, auditValueLocation, now));
                }
            }
        }
        return found;
    }

    private static Difference differs(ProofDocument proofDocument, AuditValueLocation sealed, @Nullable String now) {
        return new Difference(
                kind(proofDocument.kind()),
                proofDocument.of(),
                "sha256",
                named(proofDocument, sealed.sha256()),
                named(proofDocument, now),
                sealed.stream().name(),
                sealed.entry(),
                null);
    }

    private static String kind(String documentKind) {
        return documentKind.equals(SEALED) ? "dossier" : documentKind.equals("models") ? MODEL : documentKind;
    }

    /** One entry seals many models, so the value includes the model's name. */
    private static @Nullable String named(ProofDocument proofDocument, @Nullable String sha256) {
        String model = proofDocument.of().get(MODEL);
        return model == null || sha256 == null ? sha256 : "{\"" + model + "\":\"" + sha256 + "\"}";
    }
}
