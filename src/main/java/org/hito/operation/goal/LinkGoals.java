package org.hito.operation.goal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.form.FormOption;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the regional goals to which a plan action, project or indicator contributes. The team's director or professional
 * may do so.
 */
@CommandRoute(
        name = "link-goals",
        summary = "Set the regional goals of the plan action, project or indicator with this id",
        page = "/goal-links/{id}",
        notice = "goal.linked")
@CommandForm(title = "goal.link")
public class LinkGoals implements FormCommand<GoalSubject, LinkGoals.LinkedGoals>, Edit<GoalSubject> {

    record LinkGoalsForm(@Nullable List<String> goals) {}

    public record LinkedGoals(List<Goal> goals) {}

    private final Goals goals;
    private final GoalLinks links;

    LinkGoals(Goals goals, GoalLinks links) {
        this.goals = goals;
        this.links = links;
    }

    @Override
    public Permission permission(GoalSubject subject) {
        return links.permission(subject);
    }

    @Override
    public ChangeLog changes(GoalSubject subject) {
        return ChangeLog.ofInitiative(
                        subject.initiative(), OperationAuditEvents.GOAL_LINKED, OperationAuditEvents.GOAL_UNLINKED)
                .about(subject.id());
    }

    /** A retired goal is offered only while it is linked. */
    @Override
    public FormPrefill prefill(GoalSubject subject) {
        List<Goal> linked = links.of(subject.id());
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        ArrayNode chosen = data.putArray("goals");
        linked.forEach(it -> chosen.add(it.id().toString()));
        List<FormOption> options = goals.all().stream()
                .filter(it -> !it.retired() || linked.contains(it))
                .map(it -> new FormOption(it.id().toString(), it.label()))
                .toList();
        return new FormPrefill(data, Map.of("goals", options));
    }

    @Override
    public LinkedGoals execute(GoalSubject subject, FormInput input) {
        List<String> ids =
                Objects.requireNonNullElse(input.validate(LinkGoalsForm.class).goals(), List.of());
        List<Goal> before = links.of(subject.id());
        List<Goal> chosen = goals.all().stream()
                .filter(it -> ids.contains(it.id().toString()))
                .toList();
        before.stream().filter(it -> !chosen.contains(it)).forEach(it -> links.save(subject, it, false));
        chosen.stream().filter(it -> !before.contains(it)).forEach(it -> links.save(subject, it, true));
        return new LinkedGoals(chosen);
    }
}
