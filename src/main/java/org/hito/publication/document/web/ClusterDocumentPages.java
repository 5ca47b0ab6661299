package org.hito.publication.document.web;

import org.hito.creation.dossier.VisibleDossiers;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.publication.document.ClusterDocuments;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page of the cluster's document, and its downloads for a signed-in user. */
@Controller
class ClusterDocumentPages {

    private final VisibleDossiers dossiers;
    private final ClusterDocuments documents;
    private final ClusterDocumentFiles files;
    private final InitiativeFrames frames;

    ClusterDocumentPages(
            VisibleDossiers dossiers, ClusterDocuments documents, ClusterDocumentFiles files, InitiativeFrames frames) {
        this.dossiers = dossiers;
        this.documents = documents;
        this.files = files;
        this.frames = frames;
    }

    @GetMapping("/initiatives/{id}/document")
    String page(@PathVariable String id, @RequestParam(defaultValue = "false") boolean approvedOnly, Model model) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("clusterDocument", documents.of(initiative, approvedOnly));
        model.addAttribute("approvedOnly", approvedOnly);
        return "publication/cluster-document";
    }

    @GetMapping("/initiatives/{id}/document.pdf")
    ResponseEntity<byte[]> pdf(@PathVariable String id, @RequestParam(defaultValue = "false") boolean approvedOnly) {
        return files.pdf(id, approvedOnly);
    }

    @GetMapping("/initiatives/{id}/document.docx")
    ResponseEntity<byte[]> word(@PathVariable String id, @RequestParam(defaultValue = "false") boolean approvedOnly) {
        return files.word(id, approvedOnly);
    }
}
