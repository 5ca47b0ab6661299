package org.hito.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.ResultStep;
import org.hito.demo.DemoStory.StoryBallot;
import org.hito.results.change.ChangeBaseline;
import org.hito.results.design.DesignEvaluation;
import org.hito.results.importing.RecordMeasurementLines;
import org.hito.results.indicator.AddTargets;
import org.hito.results.indicator.DefineIndicator;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: defines and measures the indicators of the operating initiative. The council changes the baseline of one of
 * them.
 */
@Component
@Profile("demo")
class DemoResults {

    private final DemoActionRunner demoActionRunner;
    private final DemoOrganisations demoOrganisations;
    private final DemoInitiatives initiatives;
    private final Indicators indicators;
    private final FormCommands commands;
    private final Commands runner;
    private final DemoVotes votes;

    DemoResults(
            DemoActionRunner demoActionRunner,
            DemoOrganisations demoOrganisations,
            DemoInitiatives initiatives,
            Indicators indicators,
            FormCommands commands,
            Commands runner,
            DemoVotes votes) {
        this.demoActionRunner = demoActionRunner;
        this.demoOrganisations = demoOrganisations;
        this.initiatives = initiatives;
        this.indicators = indicators;
        this.commands = commands;
        this.runner = runner;
        this.votes = votes;
    }

    Storyline of(List<ResultStep> findings) {
        List<Action> all = new ArrayList<>();
        findings.forEach(it -> {
            all.add(new Action(it.by(), it.day(), () -> act(it, initiatives.named(it.initiative()))));
            List<StoryBallot> casts = it.votes();
            if (casts != null) {
                all.add(new Action(it.by(), it.day().plusDays(1), () -> decide(casts, it.initiative())));
            }
        });
        return new DatedActions(demoActionRunner, all);
    }

    private void act(ResultStep it, UUID initiative) {
        switch (it.what()) {
            case "register" -> demoOrganisations.importFile();
            case "firms" ->
                runner.run(
                        RecordMeasurementLines.class,
                        Target.of(initiative),
                        new RecordMeasurementLines.RecordLinesRequest(text(it), null));
            case "indicator" -> commands.submit(DefineIndicator.class, initiative, it.data());
            case "design" -> commands.submit(DesignEvaluation.class, initiative, it.data());
            case "targets" -> commands.submit(AddTargets.class, named(initiative, it), it.data());
            case "measurement" -> recordMeasurement(initiative, it);
            case "change" -> commands.submit(ChangeBaseline.class, named(initiative, it), it.data());
            default -> throw new IllegalStateException("The demonstration knows no finding " + it.what());
        }
    }

    private void decide(List<StoryBallot> casts, String initiative) {
        casts.forEach(it -> votes.cast(initiatives.named(initiative), null, it));
    }

    /** Returns one CSV line per firm. */
    private static String text(ResultStep it) {
        return it.data().properties().stream()
                .map(firm -> "%s;%s;%s;;%s"
                        .formatted(it.of(), it.day(), firm.getValue().asString(), firm.getKey()))
                .collect(Collectors.joining("\n"));
    }

    private void recordMeasurement(UUID initiative, ResultStep it) {
        UUID indicator = named(initiative, it);
        ObjectNode data = (ObjectNode) demoActionRunner.withEvidence(
                it.data(),
                initiative,
                commands.form(RecordMeasurement.class, indicator).reference());
        commands.submit(
                RecordMeasurement.class, indicator, data.put("day", it.day().toString()));
    }

    private UUID named(UUID initiative, ResultStep it) {
        return indicators.of(initiative).stream()
                .filter(found -> found.name().equals(it.of()))
                .map(Indicator::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody measures " + it.of()));
    }
}
