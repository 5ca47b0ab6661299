package org.hito.workflow.migration;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.task.Task;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.platform.CurrentActor;
import org.hito.platform.Rows;
import org.hito.platform.StateMoved;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.ProcessTree;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Opens skipped steps beside the current work, and makes sure that they are done before the next decision. */
@Component
class CatchUpTasks {

    /** The process variable that lists the elements whose conditions wait for the answers of catch-up tasks. */
    private static final String UNDECIDED = "migration.undecided";

    record OpenTask(String id, String instance, String execution, String definition, String element) {}

    private final RuntimeService runtime;
    private final TaskService tasks;
    private final ManagementService jobs;
    private final InstanceState state;
    private final ProcessTree tree;
    private final Models models;
    private final CurrentActor actor;
    private final JdbcClient jdbc;

    CatchUpTasks(
            RuntimeService runtime,
            TaskService tasks,
            ManagementService jobs,
            InstanceState state,
            ProcessTree tree,
            Models models,
            CurrentActor actor,
            JdbcClient jdbc) {
        this.runtime = runtime;
        this.tasks = tasks;
        this.jobs = jobs;
        this.state = state;
        this.tree = tree;
        this.models = models;
        this.actor = actor;
        this.jdbc = jdbc;
    }

    /** Only a single user task can be done on its own. A message at its boundary would lead back into the main flow. */
    static boolean supports(FlowNode step) {
        return step instanceof UserTask task
                && task.getLoopCharacteristics() == null
                && FlowGraph.boundaryEvents(task).stream()
                        .flatMap(it -> it.getEventDefinitions().stream())
                        .allMatch(TimerEventDefinition.class::isInstance);
    }

    /** The open catch-up tasks of the instance, its callers and the instances that they called. */
    List<OpenTask> inTreeOf(String instance) {
        return jdbc.sql(
                        """
                        SELECT t.id_ AS id, t.proc_inst_id_ AS instance, t.execution_id_ AS execution,
                          t.proc_def_id_ AS definition, t.task_def_key_ AS element
                        FROM act_ru_execution own JOIN act_ru_execution e ON e.root_proc_inst_id_ = own.root_proc_inst_id_
                          JOIN act_ru_task t ON t.proc_inst_id_ = e.id_
                        WHERE own.id_ = ? AND t.priority_ = ? ORDER BY element
                        """)
                .params(instance, CatchUpBehavior.PRIORITY)
                .query(Rows.of(OpenTask.class))
                .list();
    }

    /** The tokens of the main flow. */
    List<InstanceState.Token> otherTokens(String instance) {
        List<String> catchUp =
                inTreeOf(instance).stream().map(OpenTask::execution).toList();
        return state.tokens(instance).stream()
                .filter(it -> Collections.disjoint(it.executions(), catchUp))
                .toList();
    }

    /** Opens the steps that are certainly required. Conditional ones follow once the answers are there. */
    void open(String instance, Replay path) {
        path.skipped().stream()
                .filter(it -> supports(it) && !path.isConditional(it))
                .forEach(it -> open(instance, it));
        if (!path.undecided().isEmpty()) {
            Set<String> all = new LinkedHashSet<>(undecided(instance));
            path.undecided().forEach(it -> all.add(it.getId()));
            runtime.setVariable(instance, UNDECIDED, String.join(" ", all));
        }
    }

    private void open(String instance, FlowNode step) {
        runtime.createProcessInstanceModification(instance)
                .startBeforeActivity(step.getId())
                .execute();
        Task task = tasks.createTaskQuery()
                .processInstanceId(instance)
                .taskDefinitionKey(step.getId())
                .singleResult();
        tasks.setPriority(task.getId(), CatchUpBehavior.PRIORITY);
        // A timeout would send a second token down the main flow. Reminders stay.
        FlowGraph.boundaryEvents(step).stream()
                .filter(BoundaryEvent::cancelActivity)
                .flatMap(it -> jobs.createJobQuery().processInstanceId(instance).activityId(it.getId()).list().stream())
                .forEach(it -> jobs.deleteJob(it.getId()));
    }

    @EventListener
    void submitted(TaskSubmitted event) {
        TaskRow task = event.task();
        // No instance is ever migrated to a first version.
        if (RunningInstance.VOTES.contains(task.process()) || models.version(task.processDefinition()) == 1) {
            return;
        }
        List<OpenTask> open = inTreeOf(task.processInstance());
        if (open.stream().anyMatch(it -> it.id().equals(task.id()))) {
            if (open.stream()
                            .filter(it -> it.instance().equals(task.processInstance()))
                            .count()
                    == 1) {
                openConditionalSteps(task.processInstance(), task.processDefinition());
            }
        } else if (!open.isEmpty() && leadsToDecision(task)) {
            throw StateMoved.slip(
                    "problem.migration.catch-up-first",
                    open.stream()
                            .map(it -> models.labelIn(it.definition(), it.element(), LocaleContextHolder.getLocale()))
                            .collect(Collectors.joining("; ")));
        }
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

    private void openConditionalSteps(String instance, String definition) {
        List<String> undecided = undecided(instance);
        if (undecided.isEmpty()) {
            return;
        }
        runtime.removeVariable(instance, UNDECIDED);
        FlowGraph graph = state.graph(definition);
        Set<String> visited = tree.withEarlierRounds(instance).stream()
                .flatMap(it -> it.order().stream())
                .collect(Collectors.toSet());
        Set<FlowNode> ahead = graph.from(graph.nodes(
                otherTokens(instance).stream().map(InstanceState.Token::element).toList()));
        actor.asProcess(() -> {
            Predicate<FlowNode> stop = it -> visited.contains(it.getId()) || ahead.contains(it);
            open(
                    instance,
                    new Replay(graph.nodes(undecided), visited, List.of(), stop, state.facts(instance, definition)));
            return true;
        });
    }

    private List<String> undecided(String instance) {
        return runtime.getVariable(instance, UNDECIDED) instanceof String ids ? List.of(ids.split(" ")) : List.of();
    }
}
