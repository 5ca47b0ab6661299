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
import org.hito.demo.DemoStory.GateChoice;
import org.hito.demo.DemoStory.ProjectStory;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.proposal.RepeatProject;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.project.small.process.ProposeSmallProject;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: proposes each project of the demo script, and takes it through its stages and the review (gate) that ends
 * each one, as far as the script says.
 */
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

    private final DemoActionRunner demoActionRunner;
    private final DemoTexts texts;
    private final FormCommands commands;
    private final TaskOperations tasks;
    private final DemoVotes votes;
    private final Commands runner;
    private final DemoInitiatives initiatives;
    private final DemoGroups groups;
    private final GateDeciders gateDeciders;
    private final Projects projects;
    private final People people;
    private final JsonMapper json;

    DemoProjects(
            DemoActionRunner demoActionRunner,
            DemoTexts texts,
            FormCommands commands,
            TaskOperations tasks,
            DemoVotes votes,
            Commands runner,
            DemoInitiatives initiatives,
            DemoGroups groups,
            GateDeciders gateDeciders,
            Projects projects,
            People people,
            JsonMapper json) {
        this.demoActionRunner = demoActionRunner;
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

    Storyline of(ProjectStory projectStory) {
        return new ProjectStoryline(projectStory);
    }

    /** Plays the proposal, then the work and the decision for each gate. */
    private class ProjectStoryline implements Storyline {

        private final ProjectStory projectStory;

        ProjectStoryline(ProjectStory projectStory) {
            this.projectStory = projectStory;
        }

        @Override
        public int length() {
            return 2 + projectStory.gates().size();
        }

        @Override
        public NextStep first() {
            return new NextStep(demoActionRunner.timeOn(projectStory.day(), projectStory.by()), 0, 0);
        }

        @Override
        public @Nullable NextStep advance(NextStep nextStep) {
            UUID initiative = initiatives.named(projectStory.initiative());
            if (nextStep.step() == 0) {
                propose(projectStory, initiative);
                return in(projectStory.every(), 1);
            }
            UUID project =
                    named(initiative, projectStory.proposal().path("name").asString());
            int decided = nextStep.step() - 1;
            Optional<TaskRow> open = open(initiative, project).findFirst();
            if (open.isEmpty()
                    || decided == projectStory.gates().size()
                            && ONLY_BEFORE_A_GATE.contains(open.get().kebab())) {
                return null;
            }
            TaskRow task = open.get();
            boolean gate = GATES.contains(task.kebab());
            work(projectStory, task, project, gate ? projectStory.gates().get(decided) : null);
            boolean awaitsAnswer = open(initiative, project).anyMatch(it -> ASKED.contains(it.kebab()));
            return in(
                    awaitsAnswer ? DAYS_TO_ANSWER : projectStory.every(), gate ? nextStep.step() + 1 : nextStep.step());
        }

        private NextStep in(int days, int step) {
            return new NextStep(
                    demoActionRunner.timeOn(demoActionRunner.today().plusDays(days), projectStory.by()), step, 0);
        }
    }

    private void propose(ProjectStory projectStory, UUID initiative) {
        boolean small = projectStory.proposal().has("payers");
        String form = small ? ProjectModels.SMALL_PROPOSAL : PROPOSE;
        ObjectNode storyAnswers = texts.answers(
                form, Map.of(form, projectStory.proposal()), projectStory.words(), demoActionRunner.today());
        storyAnswers.put("shared", !Boolean.TRUE.equals(projectStory.unshared()));
        String repeats = projectStory.repeats();
        if (storyAnswers.has(GROUP)) {
            storyAnswers.put(
                    GROUP,
                    groups.id(initiative, storyAnswers.path(GROUP).asString()).toString());
        }
        demoActionRunner.run(projectStory.by(), () -> {
            if (repeats != null) {
                commands.submit(RepeatProject.class, named(initiative, repeats), storyAnswers);
            } else if (small) {
                commands.submit(ProposeSmallProject.class, initiative, storyAnswers);
            } else {
                commands.submit(ProposeProjectStart.class, initiative, storyAnswers);
            }
        });
    }

    /** @param gateChoice the gate decision, or null if the task is not a gate review */
    private void work(ProjectStory projectStory, TaskRow task, UUID project, @Nullable GateChoice gateChoice) {
        UUID initiative = initiatives.named(projectStory.initiative());
        switch (task.kebab()) {
            case OPINION ->
                demoActionRunner.run(
                        DIRECTOR,
                        () -> runner.run(
                                CloseConsultation.class,
                                Target.of(UUID.fromString(task.businessKey())),
                                ReasonRequest.of("Ya se oyó a quienes conocen el tema de cerca.")));
            case DemoVotes.TASK -> {
                if (projectStory.votes() != null) {
                    projectStory.votes().forEach(it -> votes.cast(initiative, project, it));
                }
            }
            default ->
                demoActionRunner.complete(
                        gateChoice == null ? DIRECTOR : decider(project),
                        initiative,
                        task.id(),
                        task.form(),
                        gateChoice == null ? answersOf(projectStory) : Map.of(task.form(), answer(gateChoice)),
                        projectStory.words());
        }
    }

    private static Map<String, ObjectNode> answersOf(ProjectStory projectStory) {
        return projectStory.data() == null ? Map.of() : projectStory.data();
    }

    private ObjectNode answer(GateChoice gateChoice) {
        ObjectNode answer =
                json.createObjectNode().put("decision", gateChoice.decision()).put("grounds", gateChoice.grounds());
        return gateChoice.until() == null
                ? answer
                : answer.put("until", gateChoice.until().toString());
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
