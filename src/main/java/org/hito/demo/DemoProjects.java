package org.hito.demo;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.ReasonRequest;
import org.hito.command.Target;
import org.hito.council.advisory.CloseConsultation;
import org.hito.demo.Story.Decided;
import org.hito.demo.Story.Venture;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Projects;
import org.hito.workflow.task.FormCommands;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Creates the demo's projects and advances each to the gate that its story specifies. */
@Component
@Profile("demo")
class DemoProjects {

    private static final String DIRECTOR = "director";
    private static final String PROPOSE = "propose-project";
    private static final String OPINION = "give-opinion";
    private static final String GROUP = "group";
    private static final Set<String> ASKED = Set.of(OPINION, DemoVotes.TASK);
    private static final int DAYS_TO_ANSWER = 3;
    private static final Set<String> GATES = Set.of("decide-gate", "decide-unmet");
    private static final Set<String> ONLY_BEFORE_A_GATE = Set.of("resume-project", "decide-gate", "decide-unmet");

    private final DemoActs acts;
    private final DemoTexts texts;
    private final FormCommands commands;
    private final InboxTasks tasks;
    private final DemoVotes votes;
    private final Commands runner;
    private final DemoInitiatives initiatives;
    private final DemoGroups groups;
    private final GateDeciders gateDeciders;
    private final Projects projects;
    private final People people;
    private final JsonMapper json;

    DemoProjects(
            DemoActs acts,
            DemoTexts texts,
            FormCommands commands,
            InboxTasks tasks,
            DemoVotes votes,
            Commands runner,
            DemoInitiatives initiatives,
            DemoGroups groups,
            GateDeciders gateDeciders,
            Projects projects,
            People people,
            JsonMapper json) {
        this.acts = acts;
        this.texts = texts;
        this.commands = commands;
        this.tasks = tasks;
        this.votes = votes;
        this.runner = runner;
        this.initiatives = initiatives;
        this.groups = groups;
        this.gateDeciders = gateDeciders;
        this.projects = projects;
        this.people = people;
        this.json = json;
    }

    Way of(Venture venture) {
        return new Told(venture);
    }

    /** Plays the proposal, then the work and the decision for each gate. */
    private class Told implements Way {

        private final Venture venture;

        Told(Venture venture) {
            this.venture = venture;
        }

        @Override
        public int length() {
            return 2 + venture.gates().size();
        }

        @Override
        public Due first() {
            return new Due(acts.on(venture.day(), venture.by()), 0, 0);
        }

        @Override
        public @Nullable Due goOn(Due due) {
            UUID initiative = initiatives.named(venture.initiative());
            if (due.step() == 0) {
                propose(venture, initiative);
                return in(venture.every(), 1);
            }
            UUID project = named(initiative, venture.proposal().path("name").asString());
            int decided = due.step() - 1;
            Optional<TaskRow> open = open(initiative, project).findFirst();
            if (open.isEmpty()
                    || decided == venture.gates().size()
                            && ONLY_BEFORE_A_GATE.contains(open.get().kebab())) {
                return null;
            }
            TaskRow task = open.get();
            boolean gate = GATES.contains(task.kebab());
            work(venture, task, project, gate ? venture.gates().get(decided) : null);
            boolean asked = open(initiative, project).anyMatch(it -> ASKED.contains(it.kebab()));
            return in(asked ? DAYS_TO_ANSWER : venture.every(), gate ? due.step() + 1 : due.step());
        }

        private Due in(int days, int step) {
            return new Due(acts.on(acts.today().plusDays(days), venture.by()), step, 0);
        }
    }

    private void propose(Venture venture, UUID initiative) {
        ObjectNode told = texts.answers(PROPOSE, Map.of(PROPOSE, venture.proposal()), venture.words(), acts.today());
        if (told.has(GROUP)) {
            told.put(GROUP, groups.id(initiative, told.path(GROUP).asString()).toString());
        }
        acts.run(venture.by(), () -> commands.submit(ProposeProjectStart.class, initiative, told));
    }

    /** @param decided the gate decision, or null if the task is not a gate review */
    private void work(Venture venture, TaskRow task, UUID project, @Nullable Decided decided) {
        UUID initiative = initiatives.named(venture.initiative());
        switch (task.kebab()) {
            case OPINION ->
                acts.run(
                        DIRECTOR,
                        () -> runner.run(
                                CloseConsultation.class,
                                Target.of(UUID.fromString(task.businessKey())),
                                ReasonRequest.of("Ya se oyó a quienes conocen el tema de cerca.")));
            case DemoVotes.TASK -> {
                if (venture.votes() != null) {
                    venture.votes().forEach(it -> votes.cast(initiative, project, it));
                }
            }
            default ->
                acts.complete(
                        decided == null ? DIRECTOR : decider(project),
                        initiative,
                        task.id(),
                        task.form(),
                        decided == null ? told(venture) : Map.of(task.form(), answer(decided)),
                        venture.words());
        }
    }

    private static Map<String, ObjectNode> told(Venture venture) {
        return venture.data() == null ? Map.of() : venture.data();
    }

    private ObjectNode answer(Decided decided) {
        ObjectNode answer =
                json.createObjectNode().put("decision", decided.decision()).put("grounds", decided.grounds());
        return decided.until() == null
                ? answer
                : answer.put("until", decided.until().toString());
    }

    /** Not always the director, because the community may require separation of duties at gates. */
    private String decider(UUID project) {
        Set<UUID> deciders = gateDeciders.of(projects.get(project)).people();
        return people.all(deciders).values().stream()
                .map(PersonView::username)
                .min(Comparator.naturalOrder())
                .orElse(DIRECTOR);
    }

    private Stream<TaskRow> open(UUID initiative, UUID project) {
        return tasks.openIn(initiative).stream().filter(it -> project.equals(it.project()));
    }

    UUID named(UUID initiative, String name) {
        return projects.names(initiative).entrySet().stream()
                .filter(it -> it.getValue().equals(name))
                .findFirst()
                .orElseThrow()
                .getKey();
    }
}
