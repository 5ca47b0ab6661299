package org.hito.creation.dossier;

import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskCorrections;
import org.springframework.stereotype.Component;

/** Leads from a completed step of a phase to its correction, while the user may correct it. */
@Component
class StepCorrectionOffer implements TaskCorrections {

    private final Dossiers dossiers;
    private final CorrectStep steps;
    private final Initiatives initiatives;
    private final Team team;
    private final CurrentUser currentUser;

    StepCorrectionOffer(
            Dossiers dossiers, CorrectStep steps, Initiatives initiatives, Team team, CurrentUser currentUser) {
        this.dossiers = dossiers;
        this.steps = steps;
        this.initiatives = initiatives;
        this.team = team;
        this.currentUser = currentUser;
    }

    @Override
    public Optional<String> page(TaskFacts task) {
        UUID initiative = task.initiative();
        if (initiative == null || !team.has(initiative, currentUser.person())) {
            return Optional.empty();
        }
        return dossiers.find(initiative, task.form())
                .filter(it -> it.entry().task().equals(task.id()))
                .map(it -> steps.permissions(initiatives.get(initiative), it.phase())
                        .get(task.form()))
                .filter(it -> it.isGranted())
                .map(it -> "/initiatives/" + initiative + "/dossier/" + task.form() + "/correction");
    }
}
