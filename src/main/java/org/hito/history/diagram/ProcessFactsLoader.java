package org.hito.history.diagram;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.project.register.Project;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.task.step.TasksOfProcess;
import org.hito.workflow.task.step.TasksOfProcess.Performer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads what a diagram says about its steps, with a fixed number of queries. The caller checks that the user may see the process. */
@Component
public class ProcessFactsLoader {

    private final StepDecisionLoader decisions;
    private final TasksOfProcess tasks;
    private final People people;

    ProcessFactsLoader(StepDecisionLoader decisions, TasksOfProcess tasks, People people) {
        this.decisions = decisions;
        this.tasks = tasks;
        this.people = people;
    }

    /**
     * @param project null unless the process belongs to one
     * @param roots every run of the process's lifecycle, oldest first
     */
    public ProcessFacts load(ProcessNode node, @Nullable Project project, List<ProcessNode> roots) {
        List<Performer> performers = tasks
                .performers(node.withDescendants().map(ProcessNode::id).toList())
                .stream()
                .filter(it -> isShown(it, node))
                .toList();
        Map<UUID, String> names =
                people.all(performers.stream().map(Performer::person).collect(Collectors.toSet())).values().stream()
                        .collect(Collectors.toMap(PersonView::id, PersonView::displayName));
        return new ProcessFacts(node, decisions.load(node, project, roots), performers, names);
    }

    /** The tree lacks the steps that are {@link UnsubmittedChecks hidden} from the user. */
    private static boolean isShown(Performer performer, ProcessNode tree) {
        return tree.withDescendants()
                .anyMatch(it -> it.id().equals(performer.processInstance())
                        && it.visits().containsKey(performer.element()));
    }
}
