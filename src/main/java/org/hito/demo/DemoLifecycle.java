package org.hito.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.ReasonRequest;
import org.hito.command.Target;
import org.hito.council.advisory.CloseConsultation;
import org.hito.council.advisory.Consultations;
import org.hito.council.body.BodyKind;
import org.hito.council.round.recusal.RecusalRequest;
import org.hito.council.round.recusal.Recuse;
import org.hito.creation.phase.HoldInitiative;
import org.hito.creation.phase.ResumeInitiative;
import org.hito.creation.registration.RegisterInitiativeCommand;
import org.hito.demo.DemoStory.InitiativeStory;
import org.hito.demo.DemoStory.Step;
import org.hito.demo.DemoStory.StoryBallot;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: registers each initiative of the demo script, and takes it through its phases by completing tasks and
 * casting council votes.
 */
@Component
@Profile("demo")
class DemoLifecycle {

    private static final String REGISTER = "register";
    private static final String DIRECTOR = "director";
    private static final String PROFESSIONAL = "professional";
    private static final List<String> TEAM = List.of(DIRECTOR, PROFESSIONAL, "secretary");
    private static final String FOUNDING = "founding";

    /** The lifecycle processes of an initiative. Its other work has separate storylines. */
    private static final Set<String> PROCESSES = Set.of(
            "initiative-lifecycle",
            "phase-mobilisation",
            "phase-strategy",
            "phase-structuring",
            "phase-implementation",
            FOUNDING,
            "operating-year");

    private static final Set<String> OF_CONDITIONS = Set.of("meet-condition", "verify-condition");
    private static final String OPINION = "give-opinion";

    private final DemoActionRunner demoActionRunner;
    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final FormCommands commands;
    private final TaskOperations tasks;
    private final DemoVotes votes;
    private final DemoBodies bodies;
    private final DemoOrganisations demoOrganisations;
    private final Consultations consultations;
    private final Commands runner;
    private final HoldInitiative hold;
    private final ResumeInitiative resume;
    private final Recuse recuse;
    private final JsonMapper json;

    DemoLifecycle(
            DemoActionRunner demoActionRunner,
            DemoTexts texts,
            DemoInitiatives initiatives,
            FormCommands commands,
            TaskOperations tasks,
            DemoVotes votes,
            DemoBodies bodies,
            DemoOrganisations demoOrganisations,
            Consultations consultations,
            Commands runner,
            HoldInitiative hold,
            ResumeInitiative resume,
            Recuse recuse,
            JsonMapper json) {
        this.demoActionRunner = demoActionRunner;
        this.texts = texts;
        this.initiatives = initiatives;
        this.commands = commands;
        this.tasks = tasks;
        this.votes = votes;
        this.bodies = bodies;
        this.demoOrganisations = demoOrganisations;
        this.consultations = consultations;
        this.runner = runner;
        this.hold = hold;
        this.resume = resume;
        this.recuse = recuse;
        this.json = json;
    }

    /** Returns the initiative's storyline up to today. */
    Storyline until(LocalDate today, InitiativeStory initiativeStory) {
        List<Step> steps = new ArrayList<>(List.of(Step.on(initiativeStory.registered(), REGISTER)));
        steps.addAll(initiativeStory.until(today));
        return new LifecycleStoryline(initiativeStory, steps);
    }

    /** Returns the storyline of the steps after the council's session. */
    Storyline after(InitiativeStory initiativeStory, List<Step> steps) {
        return new LifecycleStoryline(initiativeStory, steps);
    }

    private class LifecycleStoryline implements Storyline {

        private final InitiativeStory initiativeStory;
        private final List<Step> steps;

        LifecycleStoryline(InitiativeStory initiativeStory, List<Step> steps) {
            this.initiativeStory = initiativeStory;
            this.steps = steps;
        }

        @Override
        public int length() {
            return steps.size();
        }

        @Override
        public @Nullable NextStep first() {
            return begin(0, initiativeStory.registered());
        }

        @Override
        public @Nullable NextStep advance(NextStep nextStep) {
            Step step = steps.get(nextStep.step());
            boolean over = play(initiativeStory, step, nextStep.done());
            LocalDate day = demoActionRunner.today();
            return over
                    ? begin(nextStep.step() + 1, day.plusDays(1))
                    : new NextStep(
                            demoActionRunner.timeOn(day.plusDays(Math.max(1, step.every())), initiativeStory.key()),
                            nextStep.step(),
                            nextStep.done() + 1);
        }

        /** Schedules a step on its own date if it has one, otherwise on the given day. */
        private @Nullable NextStep begin(int step, LocalDate day) {
            if (step == steps.size()) {
                return null;
            }
            LocalDate from = steps.get(step).from();
            return new NextStep(demoActionRunner.timeOn(from == null ? day : from, initiativeStory.key()), step, 0);
        }
    }

    /** Runs one action of a step and returns whether it was the last. */
    private boolean play(InitiativeStory initiativeStory, Step step, int done) {
        if (step.what().equals(REGISTER)) {
            ObjectNode registration = (ObjectNode) texts.resolvePlaceholders(
                    initiativeStory.registration(), initiativeStory.words(), demoActionRunner.today());
            registration.put(PROFESSIONAL, PROFESSIONAL).put("secretary", "secretary");
            demoActionRunner.as(
                    DIRECTOR,
                    () -> commands.submit(
                            RegisterInitiativeCommand.class, RegisterInitiativeCommand.demonstration(), registration));
            return true;
        }
        UUID initiative =
                initiatives.named(initiativeStory.registration().path("name").asString());
        return switch (step.what()) {
            case "work" -> work(initiative, initiativeStory, step);
            case "vote" -> vote(initiative, step, done);
            case "opinions" -> opinion(initiative, initiativeStory, step, done);
            case "conditions" -> condition(initiative, initiativeStory, step);
            case "advisers" -> {
                bodies.found(BodyKind.ADVISORY_COUNCIL, Objects.requireNonNull(initiativeStory.advisers()), initiative);
                yield true;
            }
            default -> {
                demoActionRunner.run(step.by() == null ? DIRECTOR : step.by(), () -> act(initiative, step));
                yield true;
            }
        };
    }

    private void act(UUID initiative, Step step) {
        String grounds = String.valueOf(step.grounds());
        switch (step.what()) {
            case "end-opinions" ->
                runner.run(CloseConsultation.class, Target.of(lastConsultation(initiative)), ReasonRequest.of(grounds));
            case "recuse" ->
                runner.run(
                        Recuse.class,
                        Target.of(votes.open(initiative, null).orElseThrow().id()),
                        new RecusalRequest(grounds, null, null));
            case "hold" ->
                runner.run(
                        HoldInitiative.class,
                        Target.of(initiative),
                        ReasonAndDateRequest.of(grounds, Objects.toString(step.untilDate(), "")));
            case "resume" ->
                runner.run(ResumeInitiative.class, Target.of(initiative), ReasonAndDateRequest.of(grounds, null));
            default -> throw new IllegalStateException("The demonstration knows no step " + step.what());
        }
    }

    /** Returns the latest consultation about the initiative itself. */
    private UUID lastConsultation(UUID initiative) {
        return consultations.in(initiative).stream()
                .filter(it -> it.project() == null)
                .findFirst()
                .orElseThrow()
                .id();
    }

    private boolean work(UUID initiative, InitiativeStory initiativeStory, Step step) {
        Optional<Work> next = next(initiative, initiativeStory);
        if (next.isEmpty()) {
            return true;
        }
        TaskRow task = next.get().task();
        Map<String, ObjectNode> own = initiativeStory.answersIn(step);
        demoActionRunner.complete(
                worker(next.get(), initiative), initiative, task.id(), task.form(), own, initiativeStory.words());
        if (task.kebab().equals("identify-actors")) {
            demoOrganisations.complete(PROFESSIONAL);
        }
        return step.until() == null
                ? next(initiative, initiativeStory).isEmpty()
                : task.kebab().equals(step.until());
    }

    /** An open task for a role. The role's name is also the username of its demo user. */
    private record Work(String role, TaskRow task) {}

    private Optional<Work> next(UUID initiative, InitiativeStory initiativeStory) {
        return TEAM.stream()
                .flatMap(role -> work(role, initiative, initiativeStory).stream())
                .findFirst();
    }

    /** If the story has no advisers, the founding tasks are left for real users. */
    private Optional<Work> work(String role, UUID initiative, InitiativeStory initiativeStory) {
        return tasks.openTo(role, initiative).stream()
                .filter(it -> PROCESSES.contains(it.process()))
                .filter(it ->
                        initiativeStory.advisers() != null || !it.process().equals(FOUNDING))
                // The stories found their councils and groups before the launch, which is due earlier.
                .min(Comparator.comparing(it -> it.form().equals("record-launch")))
                .map(it -> new Work(role, it));
    }

    /** Gives about half of the task types, chosen by their hash code, to the professional if that role may do them. */
    private String worker(Work work, UUID initiative) {
        boolean study = work.task().kebab().hashCode() % 2 == 0;
        boolean shared = study
                && tasks.openTo(PROFESSIONAL, initiative).stream()
                        .anyMatch(it -> it.id().equals(work.task().id()));
        return shared ? PROFESSIONAL : work.role();
    }

    private boolean vote(UUID initiative, Step step, int done) {
        List<StoryBallot> casts = Objects.requireNonNull(step.votes());
        return !votes.cast(initiative, null, casts.get(done)) || done + 1 == casts.size();
    }

    private boolean opinion(UUID initiative, InitiativeStory initiativeStory, Step step, int done) {
        List<StoryBallot> casts = Objects.requireNonNull(step.votes());
        StoryBallot storyBallot = casts.get(done);
        ObjectNode opinion = json.createObjectNode()
                .put("opinion", storyBallot.vote())
                .put("grounds", Objects.requireNonNull(storyBallot.grounds()));
        demoActionRunner.open(storyBallot.by(), initiative).stream()
                .filter(it -> it.definition().equals(OPINION) && it.project() == null)
                .forEach(it -> demoActionRunner.complete(
                        storyBallot.by(),
                        initiative,
                        it.id(),
                        it.form(),
                        Map.of(OPINION, opinion),
                        initiativeStory.words()));
        return done + 1 == casts.size();
    }

    /** Lets one user complete an open task about a condition. */
    private boolean condition(UUID initiative, InitiativeStory initiativeStory, Step step) {
        String by = String.valueOf(step.by());
        List<TaskView> open = demoActionRunner.open(by, initiative).stream()
                .filter(it -> OF_CONDITIONS.contains(it.definition()))
                .toList();
        open.stream()
                .findFirst()
                .ifPresent(it -> demoActionRunner.complete(
                        by, initiative, it.id(), it.form(), Map.of(), initiativeStory.words()));
        return open.size() < 2;
    }
}
