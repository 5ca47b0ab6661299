package org.hito.creation.importing;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.LifecycleTransition;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.initiative.event.InitiativeFormalised;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports an existing initiative in its current phase and starts its process there, which creates the first task of that
 * phase or year.
 */
@Component
class ImportInitiative {

    private final Initiatives initiatives;
    private final InitiativeImportTable importTable;
    private final InitiativeDataImporter initiativeDataImporter;
    private final Processes processes;
    private final LifecycleTransition transition;
    private final AuditLog auditLog;
    private final PastMilestoneDates pastMilestoneDates;
    private final Clock clock;

    ImportInitiative(
            Initiatives initiatives,
            InitiativeImportTable importTable,
            InitiativeDataImporter initiativeDataImporter,
            Processes processes,
            LifecycleTransition transition,
            AuditLog auditLog,
            PastMilestoneDates pastMilestoneDates,
            Clock clock) {
        this.initiatives = initiatives;
        this.importTable = importTable;
        this.initiativeDataImporter = initiativeDataImporter;
        this.processes = processes;
        this.transition = transition;
        this.auditLog = auditLog;
        this.pastMilestoneDates = pastMilestoneDates;
        this.clock = clock;
    }

    /** @param data the submitted form, stored for the dossier */
    @Transactional(propagation = Propagation.MANDATORY)
    public Initiative execute(Registration registration, UUID director, BringInInitiativeForm form, ObjectNode data) {
        Phase phase = form.phase().phase();
        List<PassedMilestone> passed = form.passed();
        UUID id = initiatives
                .importExisting(
                        registration,
                        passed.stream()
                                .map(it -> pastMilestoneDates.moment(it.day()))
                                .toList(),
                        form.launchedOn(),
                        director)
                .id();
        if (Boolean.TRUE.equals(form.undocumented())) {
            initiatives.change(id, it -> PassedMilestone.markUndocumented(it, passed));
        }
        importTable.add(id, phase, director, clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), CreationAuditEvents.INITIATIVE_BROUGHT_IN)
                .with("standing", form.phase().name())
                .with(
                        "launchedOn",
                        form.launchedOn() == null ? null : form.launchedOn().toString())
                .with("data", data));
        passed.forEach(it -> {
            importTable.saveMilestone(id, it);
            auditLog.record(it.entry(id));
        });
        initiativeDataImporter.importData(id, form, data);
        processes.startAt(
                PhaseModels.entry(phase), PhaseModels.LIFECYCLE, id.toString(), Map.of("initiativeId", id.toString()));
        if (phase == null || phase == Phase.IMPLEMENTATION) {
            transition.announce(new InitiativeFormalised(id));
        }
        return initiatives.get(id);
    }
}
