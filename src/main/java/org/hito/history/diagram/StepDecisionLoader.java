package org.hito.history.diagram;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundSummaries;
import org.hito.platform.Ids;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.decision.GateRegister;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Loads the votes and gate decisions that a diagram shows. Only those that the current user may open are included. */
@Component
class StepDecisionLoader {

    private final RoundList rounds;
    private final RoundSummaries summaries;
    private final Bodies bodies;
    private final GateRegister gates;
    private final MessageSource messages;

    StepDecisionLoader(
            RoundList rounds, RoundSummaries summaries, Bodies bodies, GateRegister gates, MessageSource messages) {
        this.rounds = rounds;
        this.summaries = summaries;
        this.bodies = bodies;
        this.gates = gates;
        this.messages = messages;
    }

    /** @param roots every run of the project's lifecycle, oldest first; ignored without a project */
    StepDecisions load(ProcessNode node, @Nullable Project project, List<ProcessNode> roots) {
        Map<String, List<StepDecision>> byProcess = votes(node);
        if (project != null) {
            List<StepDecision> votes =
                    byProcess.values().stream().flatMap(List::stream).toList();
            List<ProcessNode> runs = roots.stream()
                    .flatMap(ProcessNode::withDescendants)
                    .filter(it -> it.definition().equals(ProjectModels.GATE))
                    .toList();
            GateRuns.match(runs, gates.of(project))
                    .forEach((run, decisions) -> byProcess.put(
                            run, decisions.stream().map(it -> gate(it, votes)).toList()));
        }
        return new StepDecisions(byProcess);
    }

    private Map<String, List<StepDecision>> votes(ProcessNode node) {
        Map<String, UUID> items = new HashMap<>();
        node.withDescendants()
                .filter(it -> it.definition().equals(StepDecisions.VOTE))
                .forEach(it -> Ids.find(String.valueOf(it.businessKey())).ifPresent(item -> items.put(it.id(), item)));
        List<Round> visible = rounds.visibleOn(items.values());
        Map<UUID, String> councils = visible.isEmpty()
                ? Map.of()
                : bodies.names(visible.stream().map(it -> it.item().body()).collect(Collectors.toSet()));
        Map<String, List<StepDecision>> byProcess = new HashMap<>();
        items.forEach((process, item) -> byProcess.put(
                process,
                visible.stream()
                        .filter(it -> it.item().id().equals(item))
                        .sorted(Comparator.comparingInt(Round::number))
                        .map(it -> vote(it, councils.get(it.item().body())))
                        .toList()));
        return byProcess;
    }

    private StepDecision vote(Round round, @Nullable String council) {
        RoundSummaries.Summary summary = summaries.of(round);
        return new StepDecision(
                summary.status(),
                summary.outcome(),
                round.end().at(),
                council,
                summary.tally(),
                summary.dispute(),
                summary.page(),
                null);
    }

    private StepDecision gate(GateDecisionView decision, List<StepDecision> votes) {
        Optional<StepDecision> vote = votes.stream()
                .filter(it -> ("/rounds/" + decision.round()).equals(it.votePage()))
                .findFirst();
        return new StepDecision(
                decision.decision().name(),
                text(decision.label()),
                decision.at(),
                decision.by() == null ? vote.map(StepDecision::by).orElse(text("project.by-council")) : decision.by(),
                vote.map(StepDecision::tally).orElse(null),
                vote.map(StepDecision::dispute).orElse(null),
                vote.map(StepDecision::votePage).orElse(null),
                decision.page());
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
