package org.hito.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.hito.council.round.BallotContent;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.roll.ProjectCandidates;
import org.hito.council.rule.Choice;
import org.hito.demo.DatedActions.Action;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: the council shares a sum among the three shared projects that lack the most, in a written vote. */
@Component
@Profile("demo")
class DemoPriorities implements DemoFeature {

    private static final String TITLE = "Prioridades para la convocatoria regional de proyectos";

    /** The options that each member marks. The largest project comes second, and is skipped because it does not fit. */
    private static final Map<String, List<Integer>> BALLOTS = new TreeMap<>(Map.of(
            "chair", List.of(1, 2, 3),
            "council1", List.of(1, 2),
            "council2", List.of(1, 2, 3),
            "council3", List.of(2),
            "council4", List.of(1, 2, 3),
            "council5", List.of(2, 3),
            "council6", List.of(1)));

    private final DemoBodies bodies;
    private final ProjectCandidates projects;
    private final FormCommands commands;
    private final RoundList rounds;
    private final CastBallot ballots;
    private final JsonMapper json;

    DemoPriorities(
            DemoBodies bodies,
            ProjectCandidates projects,
            FormCommands commands,
            RoundList rounds,
            CastBallot ballots,
            JsonMapper json) {
        this.bodies = bodies;
        this.projects = projects;
        this.commands = commands;
        this.rounds = rounds;
        this.ballots = ballots;
        this.json = json;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        LocalDate day = today.minusDays(4);
        List<Action> acts = new ArrayList<>(List.of(new Action("chair", day, this::ask)));
        BALLOTS.forEach((member, marks) -> acts.add(new Action(member, day.plusDays(1), () -> vote(marks))));
        return acts;
    }

    /** The sum is what the second and third projects lack, rounded up to ten million. */
    private void ask() {
        List<Choice.Option> largest =
                projects.offered(bodies.council()).stream().limit(3).toList();
        long needed = largest.subList(1, 3).stream()
                .mapToLong(it -> Objects.requireNonNull(it.amount()))
                .sum();
        ObjectNode form = json.createObjectNode()
                .put("title", TITLE)
                .put("text", "La Cámara llevará a la convocatoria los proyectos que el consejo priorice.")
                .put("about", "PROJECTS")
                .put("sum", Math.ceilDiv(needed, 10_000_000) * 10_000_000)
                .put("tie", "CHAIR")
                .put("way", "WRITING");
        largest.forEach(it -> form.withArrayProperty("projects").add(String.valueOf(it.project())));
        commands.submit("ask-to-choose", bodies.council(), form);
    }

    private void vote(List<Integer> marks) {
        ballots.execute(rounds.find(TITLE, 1).getFirst().id(), BallotContent.choosing(marks));
    }
}
