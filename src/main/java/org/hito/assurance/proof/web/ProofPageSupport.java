package org.hito.assurance.proof.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.PreparedProofs;
import org.hito.assurance.proof.PreparedProofs.PreparedProof;
import org.hito.assurance.proof.ProofZipDownload;
import org.hito.assurance.proof.Proofs;
import org.hito.assurance.proof.Proofs.Proof;
import org.hito.identity.People;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * The shared controller logic for downloading a proof (a ZIP file that auditors verify offline). The file is prepared first,
 * so that the page can show its hash before the download.
 */
@Component
class ProofPageSupport {

    /**
     * The URLs of a proof.
     *
     * @param about the page of its subject
     * @param page the page that offers the proof
     * @param file the download
     */
    record Paths(String about, String page, String file) {

        static Paths below(String about) {
            return new Paths(about, about + "/proof", about + "/proof.zip");
        }
    }

    private final Proofs proofs;
    private final PreparedProofs preparedProofs;
    private final ProofZipDownload proofZipDownload;
    private final People people;

    ProofPageSupport(Proofs proofs, PreparedProofs preparedProofs, ProofZipDownload proofZipDownload, People people) {
        this.proofs = proofs;
        this.preparedProofs = preparedProofs;
        this.proofZipDownload = proofZipDownload;
        this.people = people;
    }

    String page(Paths paths, Proof proof, Model model) {
        model.addAttribute("paths", paths);
        model.addAttribute("name", proof.name());
        model.addAttribute(
                "kept", preparedProofs.find(people.current().id(), paths.about).orElse(null));
        model.addAttribute("program", proofs.program());
        return "assurance/proof/offer";
    }

    String make(Paths paths, Proof proof) {
        preparedProofs.make(people.current().id(), paths.about, proof);
        return "redirect:" + paths.page;
    }

    /** The permission is checked again before this call, because the user may have been recused since the proof was prepared. */
    void download(Paths paths, Proof proof, HttpServletResponse response) throws IOException {
        PreparedProof preparedProof =
                preparedProofs.find(people.current().id(), paths.about).orElse(null);
        proofZipDownload.to(response, paths.about, proof, preparedProof == null ? null : preparedProof.file());
    }
}
