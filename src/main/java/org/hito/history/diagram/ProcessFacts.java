package org.hito.history.diagram;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.engine.Processes.StepRun;
import org.hito.workflow.task.step.TasksOfProcess.Performer;

/** What happened at the steps of one process instance. */
public final class ProcessFacts {

    private final ProcessNode node;
    private final StepDecisions decisions;
    private final List<Performer> performers;
    private final Map<UUID, String> names;

    ProcessFacts(ProcessNode node, StepDecisions decisions, List<Performer> performers, Map<UUID, String> names) {
        this.node = node;
        this.decisions = decisions;
        this.performers = performers;
        this.names = names;
    }

    public StepFacts at(String element) {
        List<StepRun> runs =
                node.runs().stream().filter(it -> it.element().equals(element)).toList();
        List<ProcessNode> called = calledAt(element);
        if (!called.isEmpty()) {
            return of(runs, called);
        }
        return facts(
                runs,
                it -> it.processInstance().equals(node.id()) && it.element().equals(element),
                runs.isEmpty() ? List.of() : decisions.at(node, element));
    }

    /** The same for a process that this one called, directly or not. */
    public ProcessFacts inside(ProcessNode called) {
        return new ProcessFacts(called, decisions, performers, names);
    }

    /** The processes that a step called, oldest first. */
    public List<ProcessNode> calledAt(String element) {
        return node.children().stream()
                .filter(it -> element.equals(it.callElement()))
                .toList();
    }

    public StepFacts of(ProcessNode called) {
        return of(
                node.runs().stream()
                        .filter(it -> called.id().equals(it.called()))
                        .toList(),
                List.of(called));
    }

    private StepFacts of(List<StepRun> runs, List<ProcessNode> called) {
        Set<String> inside = called.stream()
                .flatMap(ProcessNode::withDescendants)
                .filter(it -> !it.definition().equals(StepDecisions.VOTE))
                .map(ProcessNode::id)
                .collect(Collectors.toSet());
        return facts(
                runs,
                it -> inside.contains(it.processInstance()),
                called.stream().flatMap(it -> decisions.of(it).stream()).toList());
    }

    private StepFacts facts(List<StepRun> runs, Predicate<Performer> didIt, List<StepDecision> decided) {
        Stream<String> people =
                performers.stream().filter(didIt).flatMap(it -> Stream.ofNullable(names.get(it.person())));
        Stream<String> deciders = decided.stream().flatMap(it -> Stream.ofNullable(it.by()));
        return new StepFacts(runs, Stream.concat(people, deciders).distinct().toList(), decided);
    }
}
