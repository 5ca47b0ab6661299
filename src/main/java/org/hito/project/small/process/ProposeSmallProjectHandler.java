package org.hito.project.small.process;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.project.assessment.CheckScope;
import org.hito.project.gate.EnterStage;
import org.hito.project.gate.LeaveShortPath;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.Projects;
import org.hito.project.register.PromisedContribution;
import org.hito.project.register.ShortPathLimit;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.small.ImmediateApproval;
import org.hito.project.small.ScopeConcern;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Handles the task that revises a small project's proposal. An amount above the limit leads to the full formulation. */
@Component
class ProposeSmallProjectHandler implements FormHandler<ProposeSmallProjectForm> {

    private final Projects projects;
    private final ProjectAnswers answers;
    private final WorkOnProject work;
    private final SmallProjectPlans plans;
    private final ShortPathLimit limit;
    private final LeaveShortPath leaveShortPath;
    private final ImmediateApproval approval;
    private final GateDeciders deciders;
    private final CurrentUser currentUser;
    private final PlausibilityWarnings warnings;

    ProposeSmallProjectHandler(
            Projects projects,
            ProjectAnswers answers,
            WorkOnProject work,
            SmallProjectPlans plans,
            ShortPathLimit limit,
            LeaveShortPath leaveShortPath,
            ImmediateApproval approval,
            GateDeciders deciders,
            CurrentUser currentUser,
            PlausibilityWarnings warnings) {
        this.projects = projects;
        this.answers = answers;
        this.work = work;
        this.plans = plans;
        this.limit = limit;
        this.leaveShortPath = leaveShortPath;
        this.approval = approval;
        this.deciders = deciders;
        this.currentUser = currentUser;
        this.warnings = warnings;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Project project = projects.get(ProjectKey.of(task));
        ObjectNode data = ProposeSmallProjectForm.describing(project);
        project.deliverables()
                .forEach(it -> data.put("startsOn", it.startsOn().toString())
                        .put("endsOn", it.dueOn().toString()));
        for (PromisedContribution it : project.contributions()) {
            ObjectNode row = data.withArrayProperty("payers").addObject().put("contributor", it.contributor());
            // One who pays for everything also pays for a new amount.
            if (it.amount().compareTo(project.budget().total()) != 0
                    || project.contributions().size() > 1) {
                row.put("amount", it.amount().setScale(0, RoundingMode.HALF_UP));
            }
        }
        Map<String, String> given = answers.of(project.id());
        ScopeConcern.tickedIn(given)
                .forEach(it -> data.withArrayProperty("scope").add(it.name()));
        return FormPrefill.of(data.put(CheckScope.EXPLANATION, given.getOrDefault(CheckScope.EXPLANATION, "")));
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return approval.offer(
                form.without("group", "shared").withReadOnly(List.of("name", "kind")),
                deciders.ofRevisionBy(currentUser.person(), projects.get(ProjectKey.of(task))));
    }

    @Override
    public List<FieldError> check(TaskFacts task, ProposeSmallProjectForm form) {
        BigDecimal released = projects.get(ProjectKey.of(task)).budget().released();
        return form.amount().compareTo(released) < 0
                ? List.of(new FieldError("amount", "min", Map.of("kind", "released", "limit", released)))
                : plans.check(task.initiativeId(), form);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ProposeSmallProjectForm form) {
        Project project = projects.get(ProjectKey.of(task));
        UUID id = project.id();
        BigDecimal released = project.budget().released();
        work.storeAnswers(id, form.criteriaAnswers());
        work.revise(
                id,
                it -> it.revised(form.summary(), "", null, form.bottleneck()),
                form.results(),
                form.parts(released));
        plans.apply(project, form);
        // What was approved under a higher limit stays small, unless it asks for more.
        if (limit.allows(form.amount()) || form.amount().compareTo(released) == 0) {
            return Map.of("work", EnterStage.Work.NONE.name());
        }
        warnings.raise("PROJECT_LEAVES_SHORT_PATH", limit.amount());
        leaveShortPath.execute(id);
        return Map.of("work", EnterStage.Work.FORMULATE_PROJECT.name(), "gateOutcome", "GROWN");
    }
}
