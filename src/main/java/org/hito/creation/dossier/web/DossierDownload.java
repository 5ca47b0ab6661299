package org.hito.creation.dossier.web;

import org.hito.creation.dossier.DossierPdf;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Ids;
import org.hito.platform.download.GeneratedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Builds the HTTP response that downloads a submitted dossier as a PDF, under a descriptive file name. */
@Component
class DossierDownload {

    private final VisibleDossiers dossiers;
    private final DossierPdf dossierPdf;

    DossierDownload(VisibleDossiers dossiers, DossierPdf dossierPdf) {
        this.dossiers = dossiers;
        this.dossierPdf = dossierPdf;
    }

    ResponseEntity<byte[]> of(String id, @Nullable String phase, @Nullable Integer round) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        Phase requestedPhase = phase == null || phase.isEmpty() ? null : DossierApi.phase(phase);
        FrozenDossier dossier = dossiers.frozen(initiative, requestedPhase, round);
        String name = "%s - %s - %d.pdf"
                .formatted(initiative.reference(), dossier.phase().numeral(), dossier.round());
        return new GeneratedFile(name, MediaType.APPLICATION_PDF_VALUE).inline(dossierPdf.print(initiative, dossier));
    }
}
