package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Asserts that an initiative's tasks followed the paths drawn in its BPMN models, and that no step was left out. It
 * shares no code with the process migration, so that it can check it independently.
 */
final class ModelPathAssertions {

    record OpenTask(String id, String instance, String definition, String element, String form, boolean catchUp) {}

    private record Instance(String id, String definition) {}

    private final JdbcClient jdbc;
    private final RepositoryService repository;
    private final UUID initiative;

    ModelPathAssertions(JdbcClient jdbc, RepositoryService repository, UUID initiative) {
        this.jdbc = jdbc;
        this.repository = repository;
        this.initiative = initiative;
    }

    /** Without ballots. */
    List<OpenTask> openTasks() {
        return jdbc.sql("""
                        SELECT t.id, process_instance AS instance, process_definition AS definition, element, form,
                          e.priority_ > 1000 AS catch_up
                        FROM inbox_task t JOIN act_ru_task e ON e.id_ = t.id WHERE initiative = ? AND seat IS NULL
                        """).param(initiative).query(Rows.of(OpenTask.class)).list();
    }

    boolean isWaived(String element) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM inbox_waiver WHERE initiative = ? AND element = ?)")
                .params(initiative, element)
                .query(Boolean.class)
                .single();
    }

    /** A task opens only the tasks that are drawn next. A catch-up task may pass over those that are done. */
    void assertFollow(OpenTask done, List<OpenTask> opened) {
        FlowNode from = repository.getBpmnModelInstance(done.definition()).getModelElementById(done.element());
        Set<String> next = reach(successors(from), it -> done.catchUp() || !waits(it));
        assertThat(opened)
                .as("tasks after %s that are not drawn there", done)
                .filteredOn(it -> it.instance().equals(done.instance()))
                .filteredOn(it -> !next.contains(it.element()) || it.catchUp() != done.catchUp())
                .isEmpty();
    }

    /** Each finished instance has a way through its last model on which every task was done, timed out or waived. */
    void assertNoStepLeftOut() {
        List<Instance> finished =
                jdbc.sql("""
                        SELECT id, definition FROM engine_process WHERE state = 'COMPLETED'
                          AND id IN (SELECT process_instance FROM inbox_task WHERE initiative = ? AND seat IS NULL)
                        """).param(initiative).query(Rows.of(Instance.class)).list();
        assertThat(finished).isNotEmpty().allSatisfy(this::assertNoStepLeftOut);
    }

    private void assertNoStepLeftOut(Instance instance) {
        Set<String> settled = jdbc.sql("""
                        SELECT element FROM engine_step WHERE process = :instance
                        UNION SELECT form FROM inbox_task WHERE process_instance = :instance
                        UNION SELECT element FROM inbox_waiver WHERE initiative = :initiative
                        """)
                .param("instance", instance.id())
                .param("initiative", initiative)
                .query(String.class)
                .set();
        Process process = repository
                .getBpmnModelInstance(instance.definition())
                .getModelElementsByType(Process.class)
                .iterator()
                .next();
        Set<String> reached = reach(
                List.copyOf(process.getChildElementsByType(StartEvent.class)),
                it -> !waits(it)
                        || settled.contains(it.getId())
                        || settled.contains(((UserTask) it).getCamundaFormRef()));
        assertThat(process.getChildElementsByType(EndEvent.class))
                .as("%s reaches only %s with %s", instance, reached, settled)
                .anyMatch(it -> reached.contains(it.getId()));
    }

    /** The rework task has no instances if no step is reopened. */
    private static boolean waits(FlowNode node) {
        return node instanceof UserTask task && task.getLoopCharacteristics() == null;
    }

    private static Set<String> reach(List<FlowNode> from, Predicate<FlowNode> passable) {
        Set<String> reached = new TreeSet<>();
        Deque<FlowNode> next = new ArrayDeque<>(from);
        while (!next.isEmpty()) {
            FlowNode node = next.pop();
            if (reached.add(node.getId()) && passable.test(node)) {
                next.addAll(successors(node));
                node.getParentElement().getChildElementsByType(BoundaryEvent.class).stream()
                        .filter(it -> it.cancelActivity() && node.equals(it.getAttachedTo()))
                        .forEach(next::add);
            }
        }
        return reached;
    }

    private static List<FlowNode> successors(FlowNode node) {
        return node.getOutgoing().stream().map(SequenceFlow::getTarget).toList();
    }
}
