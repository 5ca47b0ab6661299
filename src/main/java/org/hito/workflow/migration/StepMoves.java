package org.hito.workflow.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstanceModificationBuilder;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.TaskRow;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Moves the token of an open task where no flow of its model leads. The task is cancelled, and no waiver is recorded. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class StepMoves {

    private final RuntimeService runtime;
    private final RepositoryService repository;

    /** Looked up on use, because it depends on the form handlers that call this class. */
    private final ObjectProvider<CatchUpTasks> catchUp;

    private final CurrentUser currentUser;

    StepMoves(
            RuntimeService runtime,
            RepositoryService repository,
            ObjectProvider<CatchUpTasks> catchUp,
            CurrentUser currentUser) {
        this.runtime = runtime;
        this.repository = repository;
        this.catchUp = catchUp;
        this.currentUser = currentUser;
    }

    /** Does nothing if the instance has ended. */
    public void setVariable(String instance, String name, boolean value) {
        if (runtime.createProcessInstanceQuery()
                        .processInstanceId(instance)
                        .active()
                        .count()
                > 0) {
            runtime.setVariable(instance, name, value);
        }
    }

    /** Opens a new task of the same step. */
    public void restart(TaskRow task) {
        move(task, it -> it.startBeforeActivity(task.element()));
    }

    /** Lets the gateway that chose the task decide again. Without such a gateway, the process continues after the task. */
    public void skip(TaskRow task) {
        FlowGraph graph = graph(task);
        FlowNode step = graph.find(task.element()).orElseThrow();
        Optional<FlowNode> gateway = step.getIncoming().stream()
                .map(SequenceFlow::getSource)
                .filter(it -> it instanceof ExclusiveGateway && it.getOutgoing().size() > 1)
                .filter(it -> !graph.precedes(step, it))
                .findFirst();
        move(
                task,
                change -> gateway.ifPresentOrElse(
                        it -> change.startBeforeActivity(it.getId()),
                        () -> step.getOutgoing().forEach(it -> change.startTransition(it.getId()))));
    }

    /**
     * Goes back to an earlier step, from which the process follows its model again. Returns false, and changes nothing, if the
     * model lacks that step or could not reach the task again. It also does so while a catch-up task is open on the way, which
     * would otherwise open a second time.
     */
    public boolean returnTo(TaskRow task, String element) {
        FlowGraph graph = graph(task);
        FlowNode current = graph.find(task.element()).orElseThrow();
        boolean possible = graph.find(element)
                .filter(it -> canRepeat(graph, it, current))
                .filter(it -> graph.nodes(catchUp.getObject().elements(task.processInstance())).stream()
                        .noneMatch(open -> graph.leadsTo(it, open)))
                .isPresent();
        if (possible) {
            move(task, it -> it.startBeforeActivity(element));
        }
        return possible;
    }

    /** A join would wait for ever for a branch that began earlier, and a branch that ends later would run twice. */
    static boolean canRepeat(FlowGraph graph, FlowNode first, FlowNode last) {
        Set<FlowNode> between = graph.from(List.of(first)).stream()
                .filter(it -> graph.leadsTo(it, last))
                .collect(Collectors.toSet());
        return between.contains(last)
                && between.stream()
                        .filter(it -> it instanceof ParallelGateway || it instanceof InclusiveGateway)
                        .flatMap(it -> Stream.concat(it.getIncoming().stream(), it.getOutgoing().stream()))
                        .allMatch(it -> between.contains(it.getSource()) && between.contains(it.getTarget()));
    }

    private FlowGraph graph(TaskRow task) {
        return new FlowGraph(repository.getBpmnModelInstance(task.processDefinition()));
    }

    private void move(TaskRow task, Consumer<ProcessInstanceModificationBuilder> start) {
        ProcessInstanceModificationBuilder change = runtime.createProcessInstanceModification(task.processInstance());
        start.accept(change);
        Stream.of(runtime.getActivityInstance(task.processInstance()).getActivityInstances(task.element()))
                .forEach(it -> change.cancelActivityInstance(it.getId()));
        currentUser.asProcess(() -> {
            change.execute();
            return true;
        });
    }
}
