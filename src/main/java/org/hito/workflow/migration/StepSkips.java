package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Task;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Moves a running process past user tasks that were done outside Hito. Each skipped task is recorded as a
 * {@link StepWaiver}, which the council sees.
 */
@Component
public class StepSkips {

    /** @param name as the model has it */
    public record SkippableStep(String element, String name) {}

    private record Position(String instance, List<FlowNode> steps, List<FlowNode> targets) {}

    private final RuntimeService runtime;
    private final RepositoryService repository;
    private final StepWaivers waivers;
    private final MessageSource texts;
    private final CurrentUser currentUser;

    StepSkips(
            RuntimeService runtime,
            RepositoryService repository,
            StepWaivers waivers,
            MessageSource texts,
            CurrentUser currentUser) {
        this.runtime = runtime;
        this.repository = repository;
        this.waivers = waivers;
        this.texts = texts;
        this.currentUser = currentUser;
    }

    /**
     * The open task and those that follow it without a branch, as far as they are among the given elements. Empty if several tasks are open.
     *
     * @param elements user tasks, and exclusive gateways whose default flow may be taken
     */
    public List<SkippableStep> ahead(String process, String businessKey, Set<String> elements) {
        return position(process, businessKey, elements).map(Position::steps).orElse(List.of()).stream()
                .map(it -> new SkippableStep(it.getId(), name(process, it)))
                .toList();
    }

    /** Skips the steps {@link #ahead} up to and including this one. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void skip(UUID initiative, String process, Set<String> elements, String last, String grounds) {
        Position position = position(process, initiative.toString(), elements)
                .orElseThrow(() -> StateConflict.harmless("problem.task-done"));
        int index = position.steps().stream().map(FlowNode::getId).toList().indexOf(last);
        if (index < 0) {
            throw StateConflict.harmless("problem.task-done");
        }
        position.steps().subList(0, index + 1).forEach(it -> waivers.add(initiative, it, grounds));
        currentUser.asProcess(() -> {
            runtime.createProcessInstanceModification(position.instance())
                    .startBeforeActivity(position.targets().get(index).getId())
                    .cancelAllForActivity(position.steps().get(0).getId())
                    .execute();
            return true;
        });
    }

    private Optional<Position> position(String process, String businessKey, Set<String> elements) {
        ProcessInstance instance = runtime.createProcessInstanceQuery()
                .processDefinitionKey(process)
                .processInstanceBusinessKey(businessKey)
                .active()
                .singleResult();
        List<String> active = instance == null ? List.of() : runtime.getActiveActivityIds(instance.getId());
        if (instance == null || active.size() != 1) {
            return Optional.empty();
        }
        List<FlowNode> steps = new ArrayList<>();
        List<FlowNode> targets = new ArrayList<>();
        FlowNode step = repository
                .getBpmnModelInstance(instance.getProcessDefinitionId())
                .getModelElementById(active.get(0));
        while (step instanceof UserTask && elements.contains(step.getId()) && !steps.contains(step)) {
            FlowNode next = next(step, elements);
            if (next == null) {
                break;
            }
            steps.add(step);
            targets.add(next);
            step = next;
        }
        return Optional.of(new Position(instance.getId(), steps, targets));
    }

    /** Null if the path branches, because a condition there may need the answers of the skipped task. */
    private static @Nullable FlowNode next(FlowNode step, Set<String> elements) {
        if (step.getOutgoing().size() != 1) {
            return null;
        }
        FlowNode next = step.getOutgoing().iterator().next().getTarget();
        if (next instanceof ExclusiveGateway gateway
                && elements.contains(gateway.getId())
                && gateway.getDefault() != null) {
            next = gateway.getDefault().getTarget();
        }
        return next instanceof Task ? next : null;
    }

    private String name(String process, FlowNode step) {
        return String.valueOf(
                texts.getMessage(process + "." + step.getId(), null, step.getName(), LocaleContextHolder.getLocale()));
    }
}
