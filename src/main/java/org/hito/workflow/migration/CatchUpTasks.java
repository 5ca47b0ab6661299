package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.ProcessTree;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Opens tasks for the earlier steps that a model migration has added to a running process, and for reviews that are asked for again.
 * They run in parallel with the current work, and must be done before the next decision.
 */
@Component
class CatchUpTasks {

    /** The process variable that holds the {@link CatchUpPlan}. */
    private static final String PENDING = "migration.pending";

    /** What earlier versions stored instead: the elements whose conditions wait for answers. */
    private static final String UNDECIDED = "migration.undecided";

    record OpenTask(String id, String instance, String execution, String definition, String element) {}

    private final RuntimeService runtime;
    private final InstanceState state;
    private final ProcessTree tree;
    private final Models models;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;
    private final FormRoles roles;

    CatchUpTasks(
            RuntimeService runtime,
            InstanceState state,
            ProcessTree tree,
            Models models,
            CurrentUser currentUser,
            JdbcClient jdbc,
            FormRoles roles) {
        this.runtime = runtime;
        this.state = state;
        this.tree = tree;
        this.models = models;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
        this.roles = roles;
    }

    /** The open catch-up tasks of the instance, its callers and the instances that they called. */
    List<OpenTask> inTreeOf(String instance) {
        return query("?", instance);
    }

    /** @param instance an SQL expression for the id of an instance, with one parameter */
    private List<OpenTask> query(String instance, String parameter) {
        return jdbc.sql("""
                        SELECT t.id_ AS id, t.proc_inst_id_ AS instance, t.execution_id_ AS execution,
                          t.proc_def_id_ AS definition, t.task_def_key_ AS element
                        FROM act_ru_execution own JOIN act_ru_execution e ON e.root_proc_inst_id_ = own.root_proc_inst_id_
                          JOIN act_ru_task t ON t.proc_inst_id_ = e.id_
                        WHERE own.id_ = %s AND t.priority_ = ? ORDER BY element
                        """.formatted(instance))
                .params(parameter, CatchUpBehavior.PRIORITY)
                .query(Rows.of(OpenTask.class))
                .list();
    }

    /** The open catch-up tasks in the tree of instances that the task belongs to. */
    List<OpenTask> besideTask(String task) {
        return RequestCache.read(
                new BesideTask(task), () -> query("(SELECT proc_inst_id_ FROM act_ru_task WHERE id_ = ?)", task));
    }

    private record BesideTask(String task) {}

    /** The names of the catch-up tasks that must be done before this task is submitted. */
    Optional<String> awaitedBy(TaskRow task, List<OpenTask> open) {
        boolean waits = !RunningInstance.VOTES.contains(task.process())
                && !open.isEmpty()
                && open.stream().noneMatch(it -> it.id().equals(task.id()))
                && leadsToDecision(task);
        return waits
                ? Optional.of(open.stream()
                        .map(it -> models.labelIn(it.definition(), it.element(), LocaleContextHolder.getLocale()))
                        .collect(Collectors.joining("; ")))
                : Optional.empty();
    }

    /** The tokens of the main flow. */
    List<InstanceState.Token> otherTokens(String instance) {
        List<String> catchUp =
                inTreeOf(instance).stream().map(OpenTask::execution).toList();
        return state.tokens(instance).stream()
                .filter(it -> Collections.disjoint(it.executions(), catchUp))
                .toList();
    }

    /** False if the main flow waits for the end of this subprocess. It may also have ended, through a vote that was already open. */
    boolean isMainFlowElsewhere(String instance, String definition, String subprocess) {
        if (!otherTokens(instance).isEmpty()) {
            return true;
        }
        FlowGraph graph = state.graph(definition);
        FlowNode block = graph.find(subprocess).orElseThrow();
        Set<FlowNode> later = graph.from(
                FlowGraph.outgoing(block).stream().map(SequenceFlow::getTarget).toList());
        return tree.instance(instance).order().stream()
                .flatMap(it -> graph.find(it).stream())
                .filter(it -> !it.equals(block) && it.getParentElement().equals(block.getParentElement()))
                .reduce((earlier, last) -> last)
                .filter(it -> it instanceof EndEvent && later.contains(it))
                .isPresent();
    }

    /** The elements of the open catch-up tasks of this instance. */
    List<String> elements(String instance) {
        return inTreeOf(instance).stream()
                .filter(it -> it.instance().equals(instance))
                .map(OpenTask::element)
                .toList();
    }

    /** The ids in the instance's plan. */
    List<String> pending(String instance, FlowGraph graph) {
        if (runtime.getVariable(instance, UNDECIDED) instanceof String ids) {
            Set<String> visited = tree.withEarlierRounds(instance).stream()
                    .flatMap(it -> it.order().stream())
                    .collect(Collectors.toSet());
            List<FlowNode> undecided = graph.nodes(List.of(ids.split(" ")));
            return graph.from(undecided).stream()
                    .filter(it -> undecided.contains(it) || (CatchUpPlan.supports(it) && !visited.contains(it.getId())))
                    .map(FlowNode::getId)
                    .toList();
        }
        return runtime.getVariable(instance, PENDING) instanceof String ids ? List.of(ids.split(" ")) : List.of();
    }

    /** Opens these tasks of the plan, and stores it for as long as a catch-up task is open. */
    void open(String instance, CatchUpPlan plan, List<FlowNode> tasks, boolean othersOpen) {
        tasks.forEach(it -> state.startTask(instance, it, CatchUpBehavior.PRIORITY));
        if (tasks.isEmpty() && !othersOpen) {
            runtime.removeVariables(instance, List.of(PENDING, UNDECIDED));
        } else {
            runtime.removeVariable(instance, UNDECIDED);
            runtime.setVariable(instance, PENDING, String.join(" ", plan.pending()));
        }
    }

    /** Opens a finished task again. Whatever its answer, the main flow stays where it is. */
    void repeat(String instance, String definition, FlowNode task) {
        FlowGraph graph = state.graph(definition);
        CatchUpPlan plan = new CatchUpPlan(graph, state.facts(instance, definition), pending(instance, graph));
        open(instance, plan, List.of(task), true);
    }

    /**
     * Opens what follows a catch-up task. It runs inside the engine's command, so queries still find that task.
     *
     * @param element the task, or the timer that interrupts it
     */
    void advance(String instance, String definition, String task, String element) {
        FlowGraph graph = state.graph(definition);
        List<String> busy = new ArrayList<>(tree.instance(instance).activeElements());
        busy.remove(task);
        CatchUpPlan plan = new CatchUpPlan(graph, state.facts(instance, definition), pending(instance, graph));
        currentUser.asProcess(() -> {
            // A subprocess is active only through the steps inside it.
            List<FlowNode> steps = graph.nodes(busy).stream()
                    .filter(it -> !(it instanceof SubProcess))
                    .toList();
            List<FlowNode> next = plan.after(graph.find(element).orElseThrow(), steps);
            open(instance, plan, next, elements(instance).size() > 1);
            return true;
        });
    }

    @EventListener
    void submitted(TaskSubmitted event) {
        TaskRow task = event.task();
        // No instance is ever migrated to a first version, so only a review can be repeated there.
        if (RunningInstance.VOTES.contains(task.process())
                || (models.version(task.processDefinition()) == 1 && !roles.hasReviews(task.processDefinition()))) {
            return;
        }
        awaitedBy(task, inTreeOf(task.processInstance())).ifPresent(names -> {
            throw StateConflict.harmless("problem.migration.catch-up-first", names);
        });
    }

    private boolean leadsToDecision(TaskRow task) {
        List<SequenceFlow> flows = FlowGraph.outgoing(
                state.graph(task.processDefinition()).find(task.element()).orElseThrow());
        return hasCondition(flows)
                || FlowGraph.withoutWaiting(
                                flows.stream().map(SequenceFlow::getTarget).toList())
                        .stream()
                        .filter(it -> !(it instanceof UserTask))
                        .anyMatch(it -> it instanceof CallActivity
                                || it instanceof EndEvent
                                || it instanceof BusinessRuleTask
                                || it instanceof InclusiveGateway
                                || hasCondition(it.getOutgoing()));
    }

    private static boolean hasCondition(Collection<SequenceFlow> flows) {
        return flows.stream().anyMatch(it -> it.getConditionExpression() != null);
    }
}
