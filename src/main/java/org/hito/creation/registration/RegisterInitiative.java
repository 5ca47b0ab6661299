package org.hito.creation.registration;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.Registrations;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Registration;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Registers an initiative and starts its lifecycle process, which creates the first task of the mobilisation phase. */
@Component
class RegisterInitiative {

    private final Initiatives initiatives;
    private final Registrations registrations;
    private final Processes processes;
    private final AuditLog auditLog;

    RegisterInitiative(Initiatives initiatives, Registrations registrations, Processes processes, AuditLog auditLog) {
        this.initiatives = initiatives;
        this.registrations = registrations;
        this.processes = processes;
        this.auditLog = auditLog;
    }

    /**
     * @param director who registers
     * @param data the submitted registration form, stored for the dossier
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Initiative execute(Registration registration, UUID director, DeployedForm form, ObjectNode data) {
        Initiative initiative = initiatives.register(registration, director);
        registrations.save(initiative.id(), form, data);
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative.id()), SharedAuditEvents.INITIATIVE_DESCRIBED)
                .with("data", data)
                .reference(form.reference()));
        String key = initiative.id().toString();
        processes.start(PhaseModels.LIFECYCLE, key, Map.of("initiativeId", key));
        return initiatives.get(initiative.id());
    }
}
