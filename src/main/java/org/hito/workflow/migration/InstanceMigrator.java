package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstanceModificationBuilder;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.ProcessTree;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.migration.InstanceState.Token;
import org.hito.workflow.migration.MigrationChange.Kind;
import org.hito.workflow.migration.OutdatedAnswers.OutdatedAnswer;
import org.hito.workflow.migration.UnaskedQuestions.Unasked;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Migrates one process instance, including the steps that the new model has added or removed. */
@Component
class InstanceMigrator {

    private static final Set<String> GATE_FORMS = Set.of("decide-gate", "decide-unmet");

    record Request(SkippedSteps skipped, String grounds, boolean onHold, MigrationChangeList changes) {}

    private final RuntimeService runtime;
    private final InstanceState state;
    private final DefinitionSwitch definitions;
    private final CatchUpTasks catchUp;
    private final StepWaivers waivers;
    private final ProcessTree tree;
    private final Models models;
    private final OutdatedAnswers outdatedAnswers;
    private final UnaskedQuestions unaskedQuestions;

    InstanceMigrator(
            RuntimeService runtime,
            InstanceState state,
            DefinitionSwitch definitions,
            CatchUpTasks catchUp,
            StepWaivers waivers,
            ProcessTree tree,
            Models models,
            OutdatedAnswers outdatedAnswers,
            UnaskedQuestions unaskedQuestions) {
        this.runtime = runtime;
        this.state = state;
        this.definitions = definitions;
        this.catchUp = catchUp;
        this.waivers = waivers;
        this.tree = tree;
        this.models = models;
        this.outdatedAnswers = outdatedAnswers;
        this.unaskedQuestions = unaskedQuestions;
    }

    void migrate(RunningInstance instance, Request request) {
        // The engine cannot start steps in a suspended instance, and would leave its new timers running.
        if (instance.suspended()) {
            runtime.activateProcessInstanceById(instance.id());
        }
        new Move(instance, request).execute();
        if (instance.suspended()) {
            runtime.suspendProcessInstanceById(instance.id());
        }
    }

    /** A call of the chamber's own process is an ordinary step. */
    private static boolean isDecision(FlowNode node) {
        return (node instanceof CallActivity call && !TaskAssignment.isOwn(call.getCalledElement()))
                || (node instanceof UserTask task && GATE_FORMS.contains(task.getCamundaFormRef()));
    }

    /** One migration, with what it has read before changing anything. */
    private final class Move {

        private final RunningInstance instance;
        private final Request request;
        private final FlowGraph source;
        private final FlowGraph target;
        private final Map<String, FlowNode> renamed;
        private final List<String> visited;
        private final List<SequenceFlow> taken = new ArrayList<>();
        private final Set<String> passed = new HashSet<>();

        Move(RunningInstance instance, Request request) {
            this.instance = instance;
            this.request = request;
            this.source = state.graph(instance.definition());
            this.target = state.graph(instance.latest());
            this.renamed = target.renamedSince(source);
            this.visited = tree.instance(instance.id()).order();
            // A returned milestone still rests on the path of its first round.
            for (Processes.ProcessNode round : tree.withEarlierRounds(instance.id())) {
                taken.addAll(FlowChooser.latest(
                        state.graph(round.definitionId()).flows(models.flowsWalked(round)), round.order()));
                passed.addAll(round.finishedElements());
                passed.addAll(round.activeElements());
            }
        }

        void execute() {
            List<String> current = catchUp.otherTokens(instance.id()).stream()
                    .map(Token::element)
                    .toList();
            Set<String> mapped = definitions.mappedElements(instance);
            // What the old model has already left behind, such as a step that was waived, is not skipped a second time.
            replay(source, instance.definition(), source.nodes(current))
                    .skipped()
                    .forEach(it -> passed.add(it.getId()));

            List<String> openCatchUp = catchUp.elements(instance.id());
            Set<FlowNode> finished = finishedTasks(current);
            // The catch-up tasks of an earlier migration are planned anew, whether they are open or still to come.
            source.nodes(catchUp.pending(instance.id(), source)).stream()
                    .filter(it -> it instanceof UserTask || CatchUpPlan.isOwnTable(it))
                    .forEach(it -> passed.remove(it.getId()));
            openCatchUp.forEach(passed::remove);
            inTarget(List.copyOf(passed)).forEach(it -> passed.add(it.getId()));
            List<OutdatedAnswer> outdated =
                    outdatedAnswers.of(instance.latest(), instance.businessKey(), instance.initiative());
            outdated.stream()
                    .flatMap(it -> target.tasksWith(it.form()).stream())
                    .filter(CatchUpPlan::supports)
                    .forEach(this::forget);
            List<Unasked> unasked = unaskedQuestions.of(instance);
            unasked.stream().flatMap(it -> repeatable(it.form()).stream()).forEach(this::forget);
            TokenMoves moves = new TokenMoves(source, target, visited, current, mapped);
            moves.noLongerParallel().ifPresent(it -> block("no-longer-parallel", it.getId()));
            cancelRemoved(mapped, moves);
            definitions
                    .execute(instance, mapped, source, target)
                    .forEach(it -> report(Kind.TIMER_CHANGED, it, "timer"));

            MigrationReplay path = pathInTarget(moves.positions());
            Set<FlowNode> required = new HashSet<>(inTarget(openCatchUp));
            outdated.forEach(it -> required.addAll(askAgain(it, path)));
            Set<FlowNode> offered = new HashSet<>();
            unasked.forEach(it -> offered.addAll(offer(it, path, required)));
            path.skipped().stream()
                    .filter(it -> !required.contains(it) && !offered.contains(it))
                    .forEach(it -> skip(it, path.isConditional(it)));
            finished.retainAll(target.from(moves.positions()));
            finished.forEach(this::repeat);
            List<FlowNode> starts = Stream.concat(
                            moves.restarts().stream().filter(it -> !TokenMoves.isJoin(it)),
                            refillJoins(moves, path).stream())
                    .toList();
            requireNoDecisionOnHold(moves);
            planCatchUp(path, required, openCatchUp, moves.positions());
            start(starts);
        }

        /** A review whose last answer sends work back in the new model counts as not done. */
        private MigrationReplay pathInTarget(List<FlowNode> positions) {
            Set<FlowNode> ahead = target.from(positions);
            MigrationReplay path;
            do {
                path = replay(target, instance.latest(), positions);
            } while (passed.removeAll(new BlockingAnswerFinder(source, target, path, ahead).unsettled()));
            return path;
        }

        /** The task is finished, but still ahead in the new model. */
        private void repeat(FlowNode task) {
            if (!state.facts(instance.id(), instance.latest()).canRepeat((UserTask) task)) {
                block("cannot-repeat", task.getId());
            }
            report(Kind.TASK_ADDED, task.getId(), "asked-again");
        }

        /** The elements with these ids of the old model, also if their id has changed. */
        private List<FlowNode> inTarget(Collection<String> ids) {
            return ids.stream()
                    .flatMap(it -> target.find(it).or(() -> Optional.ofNullable(renamed.get(it))).stream())
                    .toList();
        }

        /** The tasks that the old model would not have asked again. */
        private Set<FlowNode> finishedTasks(List<String> current) {
            Set<FlowNode> ahead = source.from(source.nodes(current));
            return new HashSet<>(
                    inTarget(source.nodes(tree.instance(instance.id()).finishedElements()).stream()
                            .filter(it -> it instanceof UserTask && !ahead.contains(it))
                            .map(FlowNode::getId)
                            .toList()));
        }

        /** @return the finished tasks that must ask the question again */
        private List<UserTask> askAgain(OutdatedAnswer answer, MigrationReplay path) {
            List<UserTask> tasks = target.tasksWith(answer.form()).stream()
                    .filter(CatchUpPlan::supports)
                    .toList();
            if (tasks.isEmpty()) {
                request.changes().add(Kind.FORM_CHANGED, instance.process(), "answer-unusable", answer.question());
            }
            List<UserTask> behind =
                    tasks.stream().filter(path.skipped()::contains).toList();
            behind.forEach(it -> request.changes()
                    .add(Kind.FORM_CHANGED, it.getId(), "answer-outdated", label(it.getId()), answer.question()));
            return behind;
        }

        private List<UserTask> repeatable(String form) {
            return target.tasksWith(form).stream()
                    .filter(state.facts(instance.id(), instance.latest())::canRepeat)
                    .toList();
        }

        /**
         * A finished step is not waived for lack of a new question. The step that depends on the answer is.
         *
         * @return the finished tasks that can ask the question
         */
        private List<UserTask> offer(Unasked question, MigrationReplay path, Set<FlowNode> required) {
            List<UserTask> tasks = repeatable(question.form());
            if (tasks.isEmpty()) {
                request.changes()
                        .add(
                                Kind.FORM_CHANGED,
                                instance.process(),
                                "question-unaskable",
                                question.question(),
                                question.stepName());
            }
            List<UserTask> behind = tasks.stream()
                    .filter(it -> path.skipped().contains(it) && !required.contains(it))
                    .toList();
            behind.forEach(it -> request.changes()
                    .add(
                            Kind.STEP_SKIPPED,
                            it.getId(),
                            "question-unasked",
                            label(it.getId()),
                            question.question(),
                            question.stepName()));
            if (!behind.isEmpty()
                    && request.skipped() == SkippedSteps.WAIVE
                    && !path.skipped().contains(question.step())) {
                waivers.add(instance.initiative(), instance.businessKey(), question.step(), request.grounds());
            }
            return behind;
        }

        /** The task counts as not done, and so do the tables that may have read its answers. */
        private void forget(UserTask task) {
            target.from(List.of(task)).stream()
                    .filter(it -> it.equals(task) || CatchUpPlan.isOwnTable(it))
                    .forEach(it -> passed.remove(it.getId()));
        }

        /** @param required the tasks that cannot be waived */
        private void planCatchUp(
                MigrationReplay path, Set<FlowNode> required, List<String> open, List<FlowNode> positions) {
            MigrationReplay.Facts facts = state.facts(instance.id(), instance.latest());
            CatchUpPlan complete = new CatchUpPlan(target, facts, List.of());
            complete.add(path, it -> true);
            complete.notRepeated().forEach(it -> report(Kind.PROCESS_MIGRATED, it.getId(), "not-repeated"));

            CatchUpPlan plan = new CatchUpPlan(target, facts, List.of());
            plan.add(path, it -> request.skipped() == SkippedSteps.CATCH_UP || required.contains(it));
            List<FlowNode> tasks = new ArrayList<>(
                    inTarget(open.stream().filter(renamed::containsKey).toList()));
            tasks.addAll(plan.first(
                    path,
                    Stream.concat(positions.stream(), inTarget(open).stream()).toList()));
            catchUp.open(
                    instance.id(), plan, tasks, !catchUp.elements(instance.id()).isEmpty());
        }

        /** Starts where the instance did, which for an imported initiative is not the start event. */
        private MigrationReplay replay(FlowGraph graph, String definition, List<FlowNode> positions) {
            Set<FlowNode> ahead = graph.from(positions);
            FlowNode first = visited.contains(source.start().getId())
                    ? graph.start()
                    : graph.find(visited.get(0)).orElseGet(graph::start);
            return new MigrationReplay(first, passed, taken, ahead::contains, state.facts(instance.id(), definition));
        }

        private void cancelRemoved(Set<String> mapped, TokenMoves moves) {
            for (Token token : state.tokens(instance.id())) {
                if (!mapped.contains(token.element())) {
                    if (moves.positions().isEmpty()
                            || source.find(token.element())
                                    .filter(it -> it instanceof CallActivity || isDecision(it))
                                    .isPresent()) {
                        block("cannot-leave", token.element());
                    }
                    state.cancel(instance.id(), token);
                }
            }
        }

        /** Reminders and waits in the past are dropped. A skipped decision table is evaluated when its result is read. */
        private void skip(FlowNode step, boolean conditional) {
            if (isDecision(step)) {
                block("decision-skipped", step.getId());
            }
            if (step instanceof UserTask
                    || step instanceof CallActivity
                    || (step instanceof ServiceTask service && service.getCamundaTopic() != null)) {
                boolean possible = CatchUpPlan.supports(step);
                String text = conditional ? "skipped-conditional" : "skipped";
                report(Kind.STEP_SKIPPED, step.getId(), possible ? text : "skipped-waived");
                if (!possible || request.skipped() == SkippedSteps.WAIVE) {
                    waivers.add(instance.initiative(), instance.businessKey(), step, request.grounds());
                }
            } else if (step instanceof ServiceTask
                    || !(step instanceof BoundaryEvent
                            || step.getChildElementsByType(TimerEventDefinition.class)
                                    .isEmpty())) {
                report(Kind.TIMER_CHANGED, step.getId(), "dropped");
            }
        }

        /**
         * A join needs one token for each branch that is finished or skipped. If its branches have changed, its tokens are
         * replaced, so that it checks again whether all have arrived.
         *
         * @return each join once for every token that it must be given
         */
        private List<FlowNode> refillJoins(TokenMoves moves, MigrationReplay path) {
            List<FlowNode> needed = new ArrayList<>();
            Map<FlowNode, Long> arrivals = path.arrivals().stream()
                    .map(SequenceFlow::getTarget)
                    .filter(it -> TokenMoves.isJoin(it)
                            && (it instanceof ParallelGateway
                                    || moves.positions().contains(it)))
                    .collect(Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()));
            arrivals.forEach((join, count) -> {
                List<Token> waiting = state.tokens(instance.id()).stream()
                        .filter(it -> it.element().equals(join.getId()))
                        .toList();
                if (waiting.size() != count || isComplete(join, moves)) {
                    waiting.forEach(it -> state.cancel(instance.id(), it));
                    needed.addAll(Collections.nCopies(join instanceof ParallelGateway ? count.intValue() : 1, join));
                }
            });
            return needed;
        }

        private boolean isComplete(FlowNode join, TokenMoves moves) {
            return moves.positions().stream().noneMatch(it -> target.precedes(it, join));
        }

        private void requireNoDecisionOnHold(TokenMoves moves) {
            List<FlowNode> moving = moves.positions().stream()
                    .filter(it -> TokenMoves.isJoin(it)
                            ? isComplete(it, moves)
                            : moves.restarts().contains(it))
                    .toList();
            if (request.onHold()
                    && FlowGraph.withoutWaiting(moving).stream()
                            .anyMatch(it -> it instanceof CallActivity || it instanceof EndEvent)) {
                block("on-hold", instance.process());
            }
        }

        private void start(List<FlowNode> nodes) {
            if (!nodes.isEmpty()) {
                ProcessInstanceModificationBuilder modification =
                        runtime.createProcessInstanceModification(instance.id());
                nodes.forEach(it -> modification.startBeforeActivity(InstanceState.activityId(it)));
                modification.execute();
            }
        }

        private void report(Kind kind, String element, String text) {
            request.changes().add(kind, element, text, label(element));
        }

        private void block(String reason, String element) {
            throw new MigrationBlocked(reason, element, label(element));
        }

        private String label(String element) {
            return models.label(instance.process(), element, LocaleContextHolder.getLocale());
        }
    }
}
