package org.hito.workflow.validation;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.hito.workflow.validation.FlowIndex.Node;
import org.hito.workflow.validation.ProcessSimulation.Succession;

/**
 * Validates a chamber's customised model of an initiative's operating year. The council must decide on the plan and on the
 * annual report, and progress must be reported in between.
 */
final class YearRules {

    private static final String PLAN = "${submitPlanDelegate}";
    private static final String REPORT = "report-year";
    private static final Set<String> SUBMISSIONS = Set.of(PLAN, REPORT);
    private static final Set<String> CLOSINGS = Set.of("${closeYearDelegate}", "close-in-order");

    private final String file;
    private final FlowIndex index;

    YearRules(String file, FlowIndex index) {
        this.file = file;
        this.index = index;
    }

    List<ModelFault> faults(String process, Set<Succession> successions) {
        if (!process.equals("operating-year")) {
            return List.of();
        }
        return Stream.concat(
                        successions.stream()
                                .filter(this::bypassesCouncil)
                                .map(it -> ModelFault.error(
                                        file, it.previous().step(), "year-council", MethodCheck.COUNCIL)),
                        index.nodes().stream()
                                .filter(runs(ProgressReportCounter.FORM))
                                .flatMap(this::progressFault))
                .toList();
    }

    private boolean bypassesCouncil(Succession succession) {
        String previous = index.behaviour(succession.previous().step());
        String next = index.behaviour(succession.next());
        if (SUBMISSIONS.contains(previous)) {
            return !next.equals(MethodCheck.COUNCIL);
        }
        if (next.equals(REPORT)) {
            return !previous.equals(MethodCheck.COUNCIL)
                    || succession.previous().isNotApproved();
        }
        return CLOSINGS.contains(next) && !previous.equals(MethodCheck.COUNCIL);
    }

    private Stream<ModelFault> progressFault(Node report) {
        boolean beforeVote = index.starts(FlowIndex.PROCESS).stream()
                .anyMatch(start -> index.after(start, runs(MethodCheck.COUNCIL)).contains(report.id()));
        List<String> later = index.after(report.id(), runs(REPORT)).stream()
                .map(index::behaviour)
                .toList();
        if (beforeVote || later.contains(PLAN) || !later.contains(REPORT)) {
            return Stream.of(ModelFault.error(file, report.id(), "year-progress"));
        }
        return ProgressReportCounter.areBounded(
                        (BpmnModelInstance) report.element().getModelInstance())
                ? Stream.empty()
                : Stream.of(ModelFault.warning(
                        file, report.id(), "year-periods", "${quartersLeft > 0}", "${quartersLeft > 2}"));
    }

    private Predicate<Node> runs(String behaviour) {
        return node -> index.behaviour(node.id()).equals(behaviour);
    }
}
