package org.hito.creation.dossier;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.workflow.migration.StepWaiver;
import org.hito.workflow.migration.StepWaivers;
import org.springframework.stereotype.Component;

/**
 * Lists the skipped (waived) process steps that an initiative must report to the council. Each skipped step appears in
 * the first dossier (the submission of a phase) that follows it, and again if that dossier is recalled.
 */
@Component
class DossierWaivers {

    private final StepWaivers waivers;
    private final FrozenDossiers frozen;
    private final Initiatives initiatives;

    DossierWaivers(StepWaivers waivers, FrozenDossiers frozen, Initiatives initiatives) {
        this.waivers = waivers;
        this.frozen = frozen;
        this.initiatives = initiatives;
    }

    List<DossierView.WaivedStep> of(UUID initiative, Phase phase, int round) {
        return waivers.of(initiative).stream()
                .filter(it -> belongsTo(it, phase, round))
                .map(it -> new DossierView.WaivedStep(it.id(), it.element(), it.step(), it.grounds(), it.at()))
                .toList();
    }

    private boolean belongsTo(StepWaiver waiver, Phase phase, int round) {
        List<FrozenDossier> submitted = frozen.of(waiver.initiative());
        Predicate<FrozenDossier> reportsIt =
                it -> it.content().contains(waiver.id().toString());
        return submitted.stream()
                .filter(it -> it.phase() == phase && it.round() == round)
                .findFirst()
                .map(reportsIt::test)
                .orElseGet(() -> submitted.stream().filter(reportsIt).allMatch(frozen::wasWithdrawn)
                        && initiatives.get(waiver.initiative()).phase() == phase);
    }
}
