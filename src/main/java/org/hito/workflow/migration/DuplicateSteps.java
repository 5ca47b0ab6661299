package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.engine.ModelIncidents;
import org.hito.workflow.engine.ProcessTree;
import org.hito.workflow.migration.InstanceState.Token;
import org.hito.workflow.task.TaskCompleted;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Finds and removes tasks that are open on a path where the process is already at the same step, or further ahead. Hito 0.4.0 opened
 * them after a catch-up task in an embedded subprocess.
 */
@Component
public class DuplicateSteps implements UpgradeStep {

    private final InstanceState state;
    private final CatchUpTasks catchUp;
    private final ProcessTree tree;
    private final RuntimeService runtime;
    private final ModelIncidents incidents;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;

    DuplicateSteps(
            InstanceState state,
            CatchUpTasks catchUp,
            ProcessTree tree,
            RuntimeService runtime,
            ModelIncidents incidents,
            CurrentUser currentUser,
            JdbcClient jdbc) {
        this.state = state;
        this.catchUp = catchUp;
        this.tree = tree;
        this.runtime = runtime;
        this.incidents = incidents;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
    }

    private record OpenTask(
            String id,
            String instance,
            String definition,
            String execution,
            @Nullable UUID initiative) {}

    @Override
    public int number() {
        return 7;
    }

    @Override
    public List<Work> find() {
        return search(null);
    }

    /** Completing a duplicate ends its incident, but the next step on that path is a duplicate too. */
    @EventListener
    public void on(TaskCompleted event) {
        TaskRow task = event.task();
        // The first version of a model has no migrated instances, which saves the query.
        if (!task.processDefinition().contains(":1:") && incidents.closeDuplicate(task.id())) {
            search(task.processInstance()).forEach(it -> it.change().run());
        }
    }

    /** Reports each as an incident. The tasks that nobody has claimed or drafted come first, so that those are the duplicates. */
    private List<Work> search(@Nullable String onlyInstance) {
        Map<String, List<OpenTask>> byInstance =
                jdbc.sql("""
                        SELECT t.id_ AS id, t.proc_inst_id_ AS instance, t.proc_def_id_ AS definition, t.execution_id_ AS execution, i.initiative
                        FROM act_ru_task t JOIN inbox_task i ON i.id = t.id_ JOIN act_re_procdef d ON d.id_ = t.proc_def_id_
                        WHERE d.version_ > 1 AND EXISTS (SELECT 1 FROM act_hi_actinst a WHERE a.proc_inst_id_ = t.proc_inst_id_
                                                         AND a.act_type_ = 'subProcess' AND a.end_time_ IS NOT NULL)
                          AND t.proc_inst_id_ = coalesce(?, t.proc_inst_id_)
                        ORDER BY i.assignee IS NOT NULL OR EXISTS (SELECT 1 FROM inbox_draft f WHERE f.task = i.id), i.created DESC, i.id
                        """).param(onlyInstance).query(Rows.of(OpenTask.class)).list().stream()
                        .collect(Collectors.groupingBy(OpenTask::instance));
        return byInstance.entrySet().stream()
                .map(it -> new Work(
                        new JobItem(it.getKey(), it.getValue().get(0).initiative()),
                        () -> report(it.getKey(), it.getValue())))
                .toList();
    }

    private void report(String instance, List<OpenTask> tasks) {
        FlowGraph graph = state.graph(tasks.get(0).definition());
        List<Token> tokens = new ArrayList<>(catchUp.otherTokens(instance));
        for (OpenTask task : tasks) {
            token(tokens, task.execution())
                    .filter(it -> isOvertaken(instance, graph, it, tokens))
                    .ifPresent(it -> {
                        tokens.remove(it);
                        incidents.reportTask(task.id(), ModelFailure.duplicateStep());
                    });
        }
    }

    /** Cancels the task without moving the process on. If the other path has reached the end already, the process ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(TaskRow task) {
        String instance = task.processInstance();
        FlowGraph graph = state.graph(task.processDefinition());
        List<Token> tokens = catchUp.otherTokens(instance);
        Token duplicate = jdbc.sql("SELECT execution_id_ FROM act_ru_task WHERE id_ = ?")
                .param(task.id())
                .query(String.class)
                .optional()
                .flatMap(it -> token(tokens, it))
                .filter(it -> isOvertaken(instance, graph, it, tokens))
                .orElseThrow(() -> new StateConflict("problem.incident.not-duplicate"));
        currentUser.asProcess(() -> {
            Optional<FlowNode> end = reachedEnd(instance, graph, duplicate).filter(it -> tokens.size() == 1);
            state.cancel(instance, duplicate);
            end.ifPresent(it -> runtime.createProcessInstanceModification(instance)
                    .startBeforeActivity(it.getId())
                    .execute());
            return true;
        });
    }

    private static Optional<Token> token(List<Token> tokens, String execution) {
        return tokens.stream().filter(it -> it.executions().contains(execution)).findFirst();
    }

    /** A token at a join waits for this one, and has not overtaken it. */
    private boolean isOvertaken(String instance, FlowGraph graph, Token token, List<Token> tokens) {
        FlowNode step = graph.find(token.element()).orElseThrow();
        List<String> others = tokens.stream()
                .filter(it -> !it.equals(token))
                .map(Token::element)
                .toList();
        return graph.nodes(others).stream().anyMatch(it -> !TokenMoves.isJoin(it) && graph.leadsTo(step, it))
                || reachedEnd(instance, graph, token).isPresent();
    }

    private Optional<FlowNode> reachedEnd(String instance, FlowGraph graph, Token token) {
        FlowNode step = graph.find(token.element()).orElseThrow();
        return graph.nodes(tree.instance(instance).finishedElements()).stream()
                .filter(it -> it instanceof EndEvent && !(it.getParentElement() instanceof SubProcess))
                .filter(it -> it.getIncoming().size() == 1 && graph.leadsTo(step, it))
                .findFirst();
    }
}
