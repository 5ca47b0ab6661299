package org.hito.creation.questionnaire.wordimport;

import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hito.creation.dossier.DossierCorrections;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.progress.TeamStep;
import org.hito.creation.progress.TeamSteps;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.step.StepDrafts;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.page.TaskCorrections;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Finds the draft that takes a step's answers today: the team's, or the user's draft of a correction. */
@Component
class ImportTargets {

    sealed interface Target {}

    /**
     * @param name identifies a draft that can be discarded; empty for that of a phase
     * @param exists false for a correction that has no draft yet
     * @param save merges the input into the draft
     */
    record Writable(
            String title,
            String name,
            boolean exists,
            PreparedForm form,
            Draft draft,
            boolean correction,
            String url,
            Consumer<DraftInput> save)
            implements Target {

        /** Whether it has received what an earlier file sent. */
        boolean has(WordImportTable.Sent sent) {
            return sent.draft().isEmpty() || (exists && sent.draft().equals(name));
        }
    }

    record Closed(ProblemException reason) implements Target {}

    private final TeamSteps steps;
    private final DraftStep drafts;
    private final StepDrafts stepDrafts;
    private final ObjectProvider<TaskCorrections> offers;
    private final DossierCorrections corrections;
    private final StartDrafts correctionDrafts;

    ImportTargets(
            TeamSteps steps,
            DraftStep drafts,
            StepDrafts stepDrafts,
            ObjectProvider<TaskCorrections> offers,
            DossierCorrections corrections,
            StartDrafts correctionDrafts) {
        this.steps = steps;
        this.drafts = drafts;
        this.stepDrafts = stepDrafts;
        this.offers = offers;
        this.corrections = corrections;
        this.correctionDrafts = correctionDrafts;
    }

    /** @param locked whether the caller will write, and holds the lock of the step's draft */
    Target of(Initiative initiative, Phase phase, String form, boolean locked) {
        TeamStep step = steps.lookUp(initiative, form)
                .filter(it -> it.phase() == phase)
                .map(it -> locked && it.revision() != null
                        ? steps.lock(initiative.id().toString(), form)
                        : it)
                .orElse(null);
        if (step == null) {
            return new Closed(TeamSteps.notFound());
        }
        if (step.step().personal()) {
            return new Closed(StateConflict.harmless("phase.questions.personal"));
        }
        ProblemException denial = step.permissionToDraft().denial().orElse(null);
        if (denial == null) {
            return draft(step);
        }
        return Stream.ofNullable(step.step().state().isFinished() ? step.step().lastDone() : null)
                .flatMap(task -> offers.stream().flatMap(it -> it.page(task.facts()).stream()))
                .findFirst()
                .<Target>map(page -> correction(step, corrections.form(initiative.id(), form), page))
                .orElse(new Closed(denial));
    }

    private Target draft(TeamStep step) {
        TaskRow task = step.ownTask();
        if (task != null && task.assignee() != null && !task.assignee().equals(step.reader())) {
            return new Closed(StateConflict.harmless("word-import.task-taken"));
        }
        StepDraft draft = drafts.read(step);
        return new Writable(
                step.title(),
                step.revision() == null ? "" : step.revision().id().toString(),
                true,
                draft.form(),
                draft.draft(),
                false,
                step.step().path(),
                input -> stepDrafts.save(draft, input));
    }

    private Writable correction(TeamStep step, PreparedForm form, String page) {
        return new Writable(
                step.title(),
                "correction/" + step.reader(),
                correctionDrafts.exists(form),
                form,
                correctionDrafts.current(form),
                true,
                page,
                input -> correctionDrafts.adopt(form, input));
    }
}
