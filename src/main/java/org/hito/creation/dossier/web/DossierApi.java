package org.hito.creation.dossier.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.creation.dossier.DossierVerifier;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.NewerRevision;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Ids;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for dossiers, as JSON with the forms' labels beside the answers, or as a PDF. */
@RestController
class DossierApi {

    /**
     * @param submitted everything that was submitted, oldest first
     * @param newerRevisions the revisions of the strategy that are in force instead of answers in these dossiers
     */
    record Export(
            String initiative,
            String reference,
            String name,
            List<DossierView> dossiers,
            List<Submission> submitted,
            List<NewerRevision> newerRevisions) {}

    record Submission(Phase phase, int round, Instant at, String item, String sha256, boolean intact) {}

    private final VisibleDossiers dossiers;
    private final DossierVerifier dossierVerifier;
    private final DossierDownload download;

    DossierApi(VisibleDossiers dossiers, DossierVerifier dossierVerifier, DossierDownload download) {
        this.dossiers = dossiers;
        this.dossierVerifier = dossierVerifier;
        this.download = download;
    }

    @GetMapping("/api/initiatives/{id}/dossier")
    @Operation(
            summary = "Read the dossier of an initiative",
            description =
                    "`phase` selects one phase. `round` selects a submission; without it, those who may see work in progress get that.")
    Export export(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable Integer round) {
        UUID initiativeId = Ids.ofInitiative(id);
        Initiative initiative = dossiers.initiative(initiativeId);
        List<Submission> submitted = dossiers.submitted(initiative).stream()
                .map(it -> new Submission(
                        it.phase(), it.round(), it.at(), it.item().toString(), it.sha256(), dossierVerifier.intact(it)))
                .toList();
        List<Phase> requestedPhases =
                phase == null || phase.isEmpty() ? dossiers.readable(initiative) : List.of(phase(phase));
        List<DossierView> views = requestedPhases.stream()
                .map(it -> dossiers.of(initiative, it, round))
                .toList();
        return new Export(
                id,
                initiative.reference(),
                initiative.name(),
                views,
                submitted,
                views.stream()
                        .flatMap(it -> dossiers.newerRevisions(initiative, it).stream())
                        .toList());
    }

    /**
     * Returns a submitted dossier as a PDF in the requested language, tagged for screen readers and with its fingerprint.
     *
     * @param phase the phase; by default the last one submitted
     * @param round number of a submission; by default the last one
     */
    @GetMapping(value = "/api/initiatives/{id}/dossier.pdf", produces = "application/pdf")
    @Operation(summary = "Download a submitted dossier as a PDF")
    ResponseEntity<byte[]> pdf(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable Integer round) {
        return download.of(id, phase, round);
    }

    static Phase phase(String name) {
        return EnumParser.of(Phase.values(), name);
    }
}
