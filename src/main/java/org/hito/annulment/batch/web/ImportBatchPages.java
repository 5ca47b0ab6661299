package org.hito.annulment.batch.web;

import org.hito.annulment.Annulments;
import org.hito.annulment.batch.ImportAnnulment;
import org.hito.annulment.batch.ImportBatch;
import org.hito.annulment.batch.ImportBatches;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of a confirmed data import: what it stored and, if it was annulled, which records could not be removed. */
@Controller
class ImportBatchPages {

    private final ImportAnnulment imports;
    private final ImportBatches batches;
    private final Annulments annulments;

    ImportBatchPages(ImportAnnulment imports, ImportBatches batches, Annulments annulments) {
        this.imports = imports;
        this.batches = batches;
        this.annulments = annulments;
    }

    @GetMapping("/confirmed-imports/{id}")
    @TodayOnly
    String one(@PathVariable String id, Model model) {
        ImportBatch batch = imports.find(Ids.of(id, "problem.not-found"));
        model.addAttribute("heading", imports.title(batch));
        model.addAttribute("uploadPath", imports.permission(batch).isGranted() ? imports.uploadPath(batch) : null);
        model.addAttribute("counts", batches.counts(batch.id()));
        model.addAttribute(
                "annulment", annulments.find(ImportBatch.TYPE, batch.id()).orElse(null));
        model.addAttribute("kept", imports.kept(batch));
        return "annulment/import";
    }
}
