package org.hito.creation.importing;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.creation.phase.LifecycleTransition;
import org.hito.creation.phase.NotifyDelay;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeFormalised;
import org.hito.initiative.event.InitiativeImportCorrected;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Moves an imported initiative to another phase, because the phase given at the import was wrong. Its open tasks end.
 * Answers entered in the meantime stay in its dossier and prefill later forms.
 */
@Component
class CorrectImportedPhase {

    private final InitiativeRoundUpdater rounds;
    private final InitiativeImportTable importTable;
    private final InitiativeDataImporter initiativeDataImporter;
    private final PastMilestoneDates pastMilestoneDates;
    private final Processes processes;
    private final LifecycleTransition transition;
    private final NotifyDelay notifyDelay;
    private final AuditLog auditLog;
    private final ImportedWorkbooks workbooks;

    CorrectImportedPhase(
            InitiativeRoundUpdater rounds,
            InitiativeImportTable importTable,
            InitiativeDataImporter initiativeDataImporter,
            PastMilestoneDates pastMilestoneDates,
            Processes processes,
            LifecycleTransition transition,
            NotifyDelay notifyDelay,
            AuditLog auditLog,
            ImportedWorkbooks workbooks) {
        this.rounds = rounds;
        this.importTable = importTable;
        this.initiativeDataImporter = initiativeDataImporter;
        this.pastMilestoneDates = pastMilestoneDates;
        this.processes = processes;
        this.transition = transition;
        this.notifyDelay = notifyDelay;
        this.auditLog = auditLog;
        this.workbooks = workbooks;
    }

    /** Granted only while no matter that depends on the phase has been submitted to a council. */
    Permission permission(Initiative initiative) {
        return Permission.granted()
                .and(initiative.status().workPermission())
                .unless(
                        initiative.milestones().stream().anyMatch(it -> it.round() > 0)
                                || rounds.hasYearSubmissions(initiative.id()),
                        () -> new StateConflict("problem.arrival-decided-here"))
                .unless(
                        workbooks.of(initiative.id()).stream()
                                .anyMatch(it -> !it.summary().isEmpty()),
                        () -> new StateConflict("problem.arrival-has-past"));
    }

    /**
     * @param all the dates of all milestones, in order
     * @param passed those decided before the import
     */
    void change(
            Initiative initiative, List<LocalDate> all, List<PassedMilestone> passed, @Nullable LocalDate launched) {
        permission(initiative).require();
        List<Instant> moments =
                passed.stream().map(it -> pastMilestoneDates.moment(it.day())).toList();
        initiative.correctImportedProgress(all, moments, launched);
    }

    /** Moves the process; the initiative itself has already been changed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, InitiativeImport before, CorrectArrivalForm form) {
        Standing now = form.phase();
        Phase phase = now.phase();
        importTable.correctPhase(id, phase);
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_STANDING_CORRECTED)
                .with("standingBefore", Standing.of(before.phase()).name())
                .with("standing", now.name())
                .with(
                        "launchedOn",
                        form.launchedOn() == null ? null : form.launchedOn().toString())
                .with("grounds", form.grounds()));
        processes.end(PhaseModels.LIFECYCLE, List.of(id.toString()));
        transition.announce(new InitiativeImportCorrected(id));
        form.passed().forEach(it -> notifyDelay.submitted(id, it.phase()));
        if (now == Standing.OPERATING) {
            initiativeDataImporter.scheduleAsPlanned(id);
        }
        processes.startAt(
                PhaseModels.entry(phase), PhaseModels.LIFECYCLE, id.toString(), Map.of("initiativeId", id.toString()));
        if (phase == null || phase == Phase.IMPLEMENTATION) {
            transition.announce(new InitiativeFormalised(id));
        }
    }
}
