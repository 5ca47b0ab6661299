package org.hito.assurance.proof.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.ProofShelf;
import org.hito.assurance.proof.ProofShelf.Kept;
import org.hito.assurance.proof.Proofs;
import org.hito.assurance.proof.Proofs.Proof;
import org.hito.assurance.proof.SendProof;
import org.hito.identity.People;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** A proof is prepared first, so that its hash stands on the page before it is taken away. */
@Component
class OfferProof {

    /**
     * Where things lie.
     *
     * @param about page of what is proved
     * @param page that offers the proof
     * @param file the proof itself
     */
    record Paths(String about, String page, String file) {

        static Paths below(String about) {
            return new Paths(about, about + "/proof", about + "/proof.zip");
        }
    }

    private final Proofs proofs;
    private final ProofShelf shelf;
    private final SendProof send;
    private final People people;

    OfferProof(Proofs proofs, ProofShelf shelf, SendProof send, People people) {
        this.proofs = proofs;
        this.shelf = shelf;
        this.send = send;
        this.people = people;
    }

    String page(Paths paths, Proof proof, Model model) {
        model.addAttribute("paths", paths);
        model.addAttribute("name", proof.name());
        model.addAttribute(
                "kept", shelf.find(people.current().id(), paths.about).orElse(null));
        model.addAttribute("program", proofs.program());
        return "proof/offer";
    }

    String make(Paths paths, Proof proof) {
        shelf.make(people.current().id(), paths.about, proof);
        return "redirect:" + paths.page;
    }

    /** Who may is asked again before: somebody may have been recused since it was prepared. */
    void take(Paths paths, Proof proof, HttpServletResponse response) throws IOException {
        Kept kept = shelf.find(people.current().id(), paths.about).orElse(null);
        send.to(response, paths.about, proof, kept == null ? null : kept.file());
    }
}
