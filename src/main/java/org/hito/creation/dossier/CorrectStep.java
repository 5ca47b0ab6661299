package org.hito.creation.dossier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.FormVersion;
import org.hito.council.advisory.Consultations;
import org.hito.creation.gap.RecheckGaps;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.correction.CorrectForm;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects the form answers of a completed task in an initiative's phase, and updates the data that depend on them.
 * Anyone who could do that task may correct them, until the phase is submitted to the council.
 */
@Component
class CorrectStep {

    /** The step whose answers are put before the advisory council. */
    static final String ADVISED = "plan-actions";

    private final Dossiers dossiers;
    private final CorrectForm forms;
    private final RecheckGaps recheck;
    private final Consultations consultations;
    private final Initiatives initiatives;
    private final ReviewedWork reviewed;

    CorrectStep(
            Dossiers dossiers,
            CorrectForm forms,
            RecheckGaps recheck,
            Consultations consultations,
            Initiatives initiatives,
            ReviewedWork reviewed) {
        this.dossiers = dossiers;
        this.forms = forms;
        this.recheck = recheck;
        this.consultations = consultations;
        this.initiatives = initiatives;
        this.reviewed = reviewed;
    }

    /** Returns the permission to correct each step of a phase, by its form. */
    Map<String, Permission> permissions(Initiative initiative, Phase phase) {
        List<FormEntry> steps = dossiers.of(initiative.id(), phase).stream()
                .map(Dossiers.Step::entry)
                .toList();
        Set<String> mine =
                forms.doableByCurrentUser(steps.stream().map(FormEntry::task).toList());
        Map<String, Permission> leaves = new HashMap<>();
        steps.forEach(it -> leaves.put(it.form(), permission(initiative, phase, it, mine)));
        return leaves;
    }

    private Permission permission(Initiative initiative, Phase phase, FormEntry step, Set<String> mine) {
        return Permission.granted()
                .unless(!mine.contains(step.task()), () -> new NotAllowed("problem.correction-not-yours"))
                .and(PhaseCorrectionRule.permission(initiative, phase))
                .unless(
                        isOneOfSeveral(step) || !forms.supportsCorrection(step.form()),
                        () -> new StateConflict("problem.correction-has-followed"))
                .unless(
                        step.form().equals(ADVISED) && advised(initiative, phase),
                        () -> new StateConflict("problem.correction-advised"));
    }

    /** A correction names a form, so it cannot choose between the answers of several members or foundings. */
    private static boolean isOneOfSeveral(FormEntry step) {
        return step.perMember() || !step.businessKey().equals(String.valueOf(step.initiative()));
    }

    /** Advisers are consulted only before the first submission. */
    private boolean advised(Initiative initiative, Phase phase) {
        return initiative.milestone(phase).status() == MilestoneStatus.PENDING
                && !consultations.of(initiative.id(), phase).isEmpty();
    }

    TaskForms.PreparedForm form(Initiative initiative, String form) {
        Dossiers.Found found = found(initiative, form);
        return forms.correctionForm(found.entry(), reviewed.includes(initiative, found.phase(), found.entry()));
    }

    private Dossiers.Found found(Initiative initiative, String form) {
        Dossiers.Found found =
                dossiers.find(initiative.id(), form).orElseThrow(() -> new NotFound("problem.step-not-found"));
        Set<String> mine = forms.doableByCurrentUser(List.of(found.entry().task()));
        permission(initiative, found.phase(), found.entry(), mine).require();
        return found;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    Optional<RecheckGaps.Move> execute(UUID id, String form, ObjectNode sent) {
        // The lock makes a concurrent submission or correction wait.
        Initiative initiative = initiatives.locked(id);
        Dossiers.Found found = found(initiative, form);
        boolean needsReason = reviewed.includes(initiative, found.phase(), found.entry());
        if (FormVersion.sent().isPresent()) {
            StaleForm.reject(
                    forms.correctionForm(found.entry(), needsReason),
                    sent,
                    ChangeLog.ofInitiative(id, WorkflowAuditEvents.TASK_CORRECTED)
                            .about(form));
        }
        forms.execute(found.entry(), sent, needsReason);
        return recheck.andMove(id, found.phase());
    }
}
