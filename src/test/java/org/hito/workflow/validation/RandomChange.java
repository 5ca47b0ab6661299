package org.hito.workflow.validation;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Applies one random change, sensible or not, to one of Hito's standard BPMN models. It also records which tasks the
 * changed model must then open for which answers.
 */
public final class RandomChange {

    /** The answers that a user enters in the form of an added step. */
    record Answer(boolean ticked, int amount, String risk) {}

    private record Condition(String text, Predicate<Answer> holds) {}

    private enum Kind {
        STEP,
        BRANCH,
        LOOP,
        WAIT,
        REMINDER,
        TIMEOUT,
        REMOVE,
        MOVE,
        PARALLELISE,
        REDIRECT,
        RENAME,
        ESCALATE,
        SUBPROCESS
    }

    private static final List<Condition> CONDITIONS = List.of(
            new Condition("@Ticked", Answer::ticked),
            new Condition("@Amount > 5", it -> it.amount() > 5),
            new Condition("@Risk == 'HIGH' and not @Ticked", it -> it.risk().equals("HIGH") && !it.ticked()),
            new Condition("@Risk == 'LOW' or @Amount le 2", it -> it.risk().equals("LOW") || it.amount() <= 2));
    private static final List<Class<? extends Gateway>> GATEWAYS =
            List.of(ExclusiveGateway.class, InclusiveGateway.class, ParallelGateway.class);

    final ModelChangeBuilder model;

    /** The form whose answers the added conditions read. */
    final String question;

    private final Random random;
    private final String description;
    private Map<String, Predicate<Answer>> consequences = Map.of();

    /** @param release a number that the added forms and elements carry, so that each release has its own */
    RandomChange(String path, int release, Random random) {
        // ModelPathAssertions cannot follow a path into a subprocess.
        this(path, release, random, List.copyOf(EnumSet.complementOf(EnumSet.of(Kind.SUBPROCESS))));
    }

    private RandomChange(String path, int release, Random random, List<Kind> kinds) {
        this.random = random;
        this.model = new ModelChangeBuilder(path, 100 * release);
        this.question = "own" + release + model.process().getId().replace("-", "");
        Kind kind = pick(kinds);
        SequenceFlow flow = any(SequenceFlow.class);
        Activity step = pick(model.process().getChildElementsByType(Activity.class).stream()
                .filter(it -> !it.getOutgoing().isEmpty())
                .toList());
        this.description = path + " " + kind + " " + flow.getId() + " " + step.getId();
        apply(kind, flow, step);
    }

    /**
     * The files of one change that adds steps, as most changes by chambers do. The check may reject it.
     *
     * @param path such as {@code creation/phase-strategy}
     */
    public static Map<String, byte[]> addedSteps(String path, int release, Random random) {
        List<Kind> kinds = List.of(
                Kind.STEP, Kind.BRANCH, Kind.LOOP, Kind.PARALLELISE, Kind.ESCALATE, Kind.SUBPROCESS, Kind.SUBPROCESS);
        return new RandomChange(path, release, random, kinds).model.files();
    }

    /** The forms that must follow the question, each once for every answer that meets its condition. */
    Map<String, Predicate<Answer>> consequences() {
        return consequences;
    }

    private void apply(Kind kind, SequenceFlow flow, Activity step) {
        switch (kind) {
            case STEP -> model.insert(flow, model.step(question));
            case BRANCH -> branch(model.insert(flow, model.step(question)));
            case LOOP -> loop(flow, step);
            case WAIT -> model.insert(flow, model.timer(IntermediateCatchEvent.class));
            case REMINDER ->
                model.insert(
                        model.connect(model.timerOn(step, false), model.add(EndEvent.class)),
                        model.service(Vocabulary.REMINDER));
            case TIMEOUT ->
                model.connect(
                        model.timerOn(step, true), model.after(step.getId()).getTarget());
            case REMOVE -> model.remove(step);
            case MOVE -> {
                model.bypass(step);
                model.insert(any(SequenceFlow.class), step);
            }
            case PARALLELISE -> parallelise(step);
            case REDIRECT -> model.redirect(flow, step);
            case RENAME -> step.setId("Activity_" + question);
            case ESCALATE -> escalate(flow);
            case SUBPROCESS ->
                model.insert(
                        flow,
                        model.subprocess(
                                random.nextBoolean() ? List.of(question) : List.of(question, question + "next")));
        }
    }

    private void branch(SequenceFlow flow) {
        Class<? extends Gateway> split = pick(GATEWAYS);
        List<SequenceFlow> branches =
                model.branch(flow, question, split, random.nextInt(4) == 0 ? pick(GATEWAYS) : split);
        Predicate<Answer> left = split == ParallelGateway.class ? it -> true : condition(branches.get(0));
        Predicate<Answer> right = it -> true;
        if (split == ExclusiveGateway.class) {
            model.otherwise(branches.get(1));
            right = left.negate();
        }
        consequences = Map.of(question + "left", left, question + "right", right);
    }

    private void loop(SequenceFlow flow, Activity anywhere) {
        UserTask review = model.step(question);
        ExclusiveGateway gateway = model.add(ExclusiveGateway.class);
        model.otherwise(model.insert(model.insert(flow, review), gateway));
        SequenceFlow back = model.connect(gateway, random.nextBoolean() ? review : anywhere);
        model.insert(back, model.step(question + "left"));
        consequences = Map.of(question + "left", condition(back));
    }

    private void escalate(SequenceFlow flow) {
        UserTask review = model.step(question);
        FlowNode next = model.insert(flow, review).getTarget();
        model.insert(model.connect(model.timerOn(review, true), next), model.step(question + "late"));
    }

    private void parallelise(Activity step) {
        ParallelGateway split = model.add(ParallelGateway.class);
        ParallelGateway join = model.add(ParallelGateway.class);
        model.insert(step.getIncoming().iterator().next(), split);
        model.insert(model.after(step.getId()), join);
        model.insert(model.connect(split, join), model.step(question));
    }

    private Predicate<Answer> condition(SequenceFlow flow) {
        Condition condition = pick(CONDITIONS);
        model.when(flow, condition.text().replace("@", question));
        return condition.holds();
    }

    private <T extends FlowElement> T any(Class<T> type) {
        return pick(model.process().getChildElementsByType(type));
    }

    private <T> T pick(Collection<T> options) {
        return List.copyOf(options).get(random.nextInt(options.size()));
    }

    @Override
    public String toString() {
        return description;
    }
}
