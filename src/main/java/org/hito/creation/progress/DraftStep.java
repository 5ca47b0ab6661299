package org.hito.creation.progress;

import org.hito.command.EntityTags;
import org.hito.command.FormDataRequest;
import org.hito.command.Target;
import org.hito.creation.revision.RevisionSteps;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.step.StepDrafts;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.task.step.PlannedTasks;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.MultiValueMap;

/** Lets a team read and write the draft of a step, before the step opens and while it is open. A draft has no effect. */
@Component
public class DraftStep {

    /** The result of a page's save. */
    public record Saved(DraftInput input, Merged merged) {}

    private final TeamSteps steps;
    private final StepDrafts drafts;
    private final PlannedTasks plannedTasks;
    private final TaskDrafts taskDrafts;
    private final EntityTags tags;
    private final RevisionSteps revisionSteps;

    DraftStep(
            TeamSteps steps,
            StepDrafts drafts,
            PlannedTasks plannedTasks,
            TaskDrafts taskDrafts,
            EntityTags tags,
            RevisionSteps revisionSteps) {
        this.steps = steps;
        this.drafts = drafts;
        this.plannedTasks = plannedTasks;
        this.taskDrafts = taskDrafts;
        this.tags = tags;
        this.revisionSteps = revisionSteps;
    }

    @Transactional(readOnly = true)
    public StepDraft read(TeamStep found) {
        steps.requireTeam(found);
        PhaseStep step = found.step();
        if (found.revision() != null) {
            return drafts.read(step.planned(), null, revisionSteps.form(step.planned()));
        }
        TaskRow own = found.ownTask();
        if (own != null && !own.held()) {
            return drafts.read(
                    step.planned(), own.id(), taskDrafts.open(own.id()).form());
        }
        if (!step.kind().isContent() || step.personal()) {
            return drafts.read(step.planned(), null, plannedTasks.emptyForm(step.planned()));
        }
        // What somebody outside the team writes in a task is theirs until they submit it.
        String shared = step.open().stream()
                .filter(it -> plannedTasks.isForTeamRoles(step.planned()))
                .map(TaskRow::id)
                .findFirst()
                .orElse(null);
        return drafts.read(step.planned(), shared, plannedTasks.form(step.planned()));
    }

    @Transactional(readOnly = true)
    public StepDraft readToWrite(TeamStep step) {
        steps.requireTeam(step);
        step.permissionToDraft().require();
        return read(step);
    }

    /** Merges what a page has sent into the draft. */
    @Transactional
    public Saved save(String initiative, String step, MultiValueMap<String, String> typed, boolean automatic) {
        StepDraft current = readToWrite(steps.lock(initiative, step));
        DraftInput sent = TypedForm.of(current.form(), typed).draftInput();
        DraftInput input = automatic ? sent.savedAutomatically() : sent;
        return new Saved(input, drafts.save(current, input));
    }

    /** Changes only the given answers. */
    @Transactional
    public void change(String initiative, String step, FormDataRequest sent) {
        StepDraft current = readToWrite(steps.lock(initiative, step));
        tags.replace(
                Target.NONE.with("id", initiative).with("step", step),
                current::state,
                () -> drafts.change(current, sent).state());
    }
}
