package org.hito.history.diagram;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.engine.Processes.StepRun;
import org.hito.workflow.engine.Processes.Visits;

/** Ends a phase at its check for a user who may not read the verdict yet, because the path after the check reveals it. */
final class UnsubmittedChecks {

    private static final String CHECK = "ServiceTask_Check";

    private UnsubmittedChecks() {}

    /** @param readable whether the user may see what was entered at that moment */
    static ProcessNode hiddenIn(ProcessNode node, Predicate<Instant> readable) {
        List<StepRun> runs = visibleRuns(node, readable);
        List<StepRun> hidden = node.runs().subList(runs.size(), node.runs().size());
        List<String> reached = runs.stream().map(StepRun::element).toList();
        Predicate<String> shown = it -> hidden.isEmpty() || reached.contains(it);
        Map<String, Visits> visits = new HashMap<>(node.visits());
        visits.keySet().removeIf(shown.negate());
        return new ProcessNode(
                node.id(),
                node.definition(),
                node.definitionId(),
                node.version(),
                node.businessKey(),
                node.state(),
                node.callElement(),
                node.activeElements().stream()
                        .filter(it ->
                                hidden.stream().noneMatch(run -> run.element().equals(it)))
                        .toList(),
                node.finishedElements().stream().filter(shown).toList(),
                visits,
                runs,
                node.children().stream()
                        .filter(child ->
                                hidden.stream().noneMatch(it -> child.id().equals(it.called())))
                        .map(it -> hiddenIn(it, readable))
                        .toList());
    }

    private static List<StepRun> visibleRuns(ProcessNode node, Predicate<Instant> readable) {
        List<StepRun> runs = node.runs();
        int check = (int)
                runs.stream().takeWhile(it -> !it.element().startsWith(CHECK)).count();
        if (!node.definition().startsWith("phase-") || check == runs.size()) {
            return runs;
        }
        // Only a submission completes a phase.
        Instant entered = node.state().equals("COMPLETED") ? runs.get(check).reached() : Instant.MAX;
        return readable.test(entered) ? runs : runs.subList(0, check + 1);
    }
}
