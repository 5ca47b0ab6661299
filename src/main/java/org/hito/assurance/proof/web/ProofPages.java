package org.hito.assurance.proof.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.assurance.proof.Proofs;
import org.hito.assurance.proof.Proofs.Proof;
import org.hito.assurance.proof.web.ProofPageSupport.Paths;
import org.hito.command.NotACommand;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * The pages for downloading the proof (a ZIP file that auditors verify offline) of a decision, an initiative or the whole
 * community.
 */
@Controller
class ProofPages {

    private static final Paths EVERYTHING = Paths.below("/audit");

    private final Proofs proofs;
    private final ProofPageSupport proofPageSupport;
    private final InitiativeFrames frames;

    ProofPages(Proofs proofs, ProofPageSupport proofPageSupport, InitiativeFrames frames) {
        this.proofs = proofs;
        this.proofPageSupport = proofPageSupport;
        this.frames = frames;
    }

    @TodayOnly
    @GetMapping("/rounds/{id}/proof")
    String ofDecision(@PathVariable String id, Model model) {
        return proofPageSupport.page(Paths.below("/rounds/" + id), decision(id), model);
    }

    @PostMapping("/rounds/{id}/proof")
    @ExpensiveExport
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "GET /api/rounds/{id}/proof.zip")
    String makeOfDecision(@PathVariable String id) {
        return proofPageSupport.make(Paths.below("/rounds/" + id), decision(id));
    }

    @TodayOnly
    @GetMapping("/rounds/{id}/proof.zip")
    @ExpensiveExport
    void takeOfDecision(@PathVariable String id, HttpServletResponse response) throws IOException {
        proofPageSupport.download(Paths.below("/rounds/" + id), decision(id), response);
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/proof")
    String ofInitiative(@PathVariable String id, Model model) {
        String view = proofPageSupport.page(Paths.below("/initiatives/" + id), initiative(id), model);
        model.addAttribute("initiative", frames.of(Ids.ofInitiative(id)));
        return view;
    }

    @PostMapping("/initiatives/{id}/proof")
    @ExpensiveExport
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "GET /api/initiatives/{id}/proof.zip")
    String makeOfInitiative(@PathVariable String id) {
        return proofPageSupport.make(Paths.below("/initiatives/" + id), initiative(id));
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/proof.zip")
    @ExpensiveExport
    void takeOfInitiative(@PathVariable String id, HttpServletResponse response) throws IOException {
        proofPageSupport.download(Paths.below("/initiatives/" + id), initiative(id), response);
    }

    @GetMapping("/audit/proof")
    String ofEverything(Model model) {
        return proofPageSupport.page(EVERYTHING, proofs.ofEverything(), model);
    }

    @PostMapping("/audit/proof")
    @ExpensiveExport
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "GET /api/audit/proof.zip")
    String makeOfEverything() {
        return proofPageSupport.make(EVERYTHING, proofs.ofEverything());
    }

    @GetMapping("/audit/proof.zip")
    @ExpensiveExport
    void takeOfEverything(HttpServletResponse response) throws IOException {
        proofPageSupport.download(EVERYTHING, proofs.ofEverything(), response);
    }

    private Proof decision(String id) {
        return proofs.ofDecision(Ids.of(id, "problem.round-not-found"));
    }

    private Proof initiative(String id) {
        return proofs.ofInitiative(Ids.ofInitiative(id));
    }
}
