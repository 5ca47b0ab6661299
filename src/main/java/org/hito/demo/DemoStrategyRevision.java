package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.FormDataRequest;
import org.hito.command.Target;
import org.hito.council.round.BallotContent;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Vote;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.revision.OpenRevision;
import org.hito.creation.revision.RevisionSteps;
import org.hito.creation.revision.RevisionTable;
import org.hito.creation.revision.StepChoice;
import org.hito.creation.revision.StrategyRevision;
import org.hito.creation.revision.SubmitRevision;
import org.hito.demo.DatedActions.Action;
import org.hito.workflow.task.step.PlannedTask;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: a cluster adds a product and a market to its strategy, and the council approves the revision. */
@Component
@Profile("demo")
class DemoStrategyRevision implements DemoFeature {

    /** @param steps the new answers by form; the rows of a list are added to those in force */
    record Sample(
            String initiative,
            LocalDate opened,
            LocalDate written,
            LocalDate submitted,
            LocalDate voted,
            List<String> voters,
            String grounds,
            Map<String, ObjectNode> steps) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final Commands commands;
    private final RevisionTable revisions;
    private final RevisionSteps steps;
    private final DraftStep draftStep;
    private final RoundList rounds;
    private final CastBallot ballots;

    DemoStrategyRevision(
            DemoTexts texts,
            DemoInitiatives initiatives,
            Commands commands,
            RevisionTable revisions,
            RevisionSteps steps,
            DraftStep draftStep,
            RoundList rounds,
            CastBallot ballots) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.commands = commands;
        this.revisions = revisions;
        this.steps = steps;
        this.draftStep = draftStep;
        this.rounds = rounds;
        this.ballots = ballots;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("strategy-revision.json", today, Sample.class);
        return Stream.concat(
                        Stream.of(
                                new Action("director", sample.opened(), () -> open(sample)),
                                new Action("professional", sample.written(), () -> write(sample)),
                                new Action("director", sample.submitted(), () -> submit(sample))),
                        sample.voters().stream().map(it -> new Action(it, sample.voted(), () -> approve(sample))))
                .toList();
    }

    private void open(Sample sample) {
        commands.run(
                OpenRevision.class,
                Target.of(initiatives.named(sample.initiative())),
                new StepChoice(List.copyOf(sample.steps().keySet())));
    }

    private void write(Sample sample) {
        for (PlannedTask step : revision(sample).map(steps::of).orElseThrow()) {
            ObjectNode inForce = steps.form(step).initial();
            ObjectNode changes = inForce.objectNode();
            Objects.requireNonNull(sample.steps().get(step.form()))
                    .forEachEntry((key, value) -> changes.set(
                            key,
                            value instanceof ArrayNode rows
                                    ? inForce.withArrayProperty(key).deepCopy().addAll(rows)
                                    : value));
            draftStep.change(step.initiative().toString(), step.form(), new FormDataRequest(changes, null));
        }
    }

    private void submit(Sample sample) {
        StrategyRevision revision = revision(sample).orElseThrow();
        commands.run(
                SubmitRevision.class,
                Target.of(revision.initiative()).with("revision", revision.id()),
                new SubmitRevision.Input(sample.grounds(), null));
    }

    /** The vote may close before the last member has voted. */
    private void approve(Sample sample) {
        revision(sample)
                .map(StrategyRevision::item)
                .flatMap(rounds::last)
                .ifPresent(it -> ballots.execute(it.id(), new BallotContent(Vote.APPROVE, null, List.of())));
    }

    private Optional<StrategyRevision> revision(Sample sample) {
        return revisions.open(initiatives.named(sample.initiative()));
    }
}
