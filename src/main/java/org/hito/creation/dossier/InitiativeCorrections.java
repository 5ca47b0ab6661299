package org.hito.creation.dossier;

import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.creation.phase.InitiativeExcluder;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Lets the director correct an initiative's description, and annul an initiative that was entered by mistake. */
@Component
class InitiativeCorrections implements Correctable<Initiative> {

    private final InitiativeAccess access;
    private final CorrectRegistration registration;
    private final InitiativeExcluder initiativeExcluder;

    InitiativeCorrections(
            InitiativeAccess access, CorrectRegistration registration, InitiativeExcluder initiativeExcluder) {
        this.access = access;
        this.registration = registration;
        this.initiativeExcluder = initiativeExcluder;
    }

    @Override
    public String type() {
        return InitiativeExcluder.TYPE;
    }

    @Override
    public Initiative find(UUID id) {
        Initiative initiative = access.visible(id);
        if (!access.seesMoreThanName(initiative)) {
            throw new NotFound("problem.initiative-not-found");
        }
        return initiative;
    }

    @Override
    public Initiative lock(UUID id) {
        return initiativeExcluder.lock(find(id).id());
    }

    @Override
    public String title(Initiative initiative) {
        return initiative.name();
    }

    @Override
    public String page(Initiative initiative) {
        return "/initiatives/" + initiative.id();
    }

    @Override
    public String pagePattern() {
        return "/initiatives/{id}";
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public void requireAnnullable(Initiative initiative) {
        initiativeExcluder.requireUnused(initiative.id());
    }

    @Override
    public void requireAnnullableBriefly(Initiative initiative) {
        if (initiativeExcluder.isUsed(initiative.id())) {
            throw DependentRecords.unnamed();
        }
    }

    @Override
    public void annul(Initiative initiative, String grounds) {
        initiativeExcluder.annul(initiative.id(), grounds);
    }

    @Override
    public TaskForms.PreparedForm form(Initiative initiative) {
        return registration.description(initiative);
    }

    @Override
    public UUID initiative(Initiative initiative) {
        return initiative.id();
    }

    @Override
    public UUID correct(Initiative initiative, FormInput input, String grounds) {
        if (input.validate(ObjectNode.class).equals(input.form().initial())) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        registration.describe(initiative.id(), input, grounds);
        return initiative.id();
    }
}
