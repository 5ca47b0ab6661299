package org.hito.creation.progress;

import java.util.List;
import java.util.Optional;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.workflow.teamwork.Todo;

/** The steps of one phase of an initiative, in the model that it runs on or would start with. */
record PhaseProgress(Initiative initiative, Phase phase, String definition, List<PhaseStep> steps) {

    StepCount count() {
        List<PhaseStep> required = steps.stream()
                .filter(it -> it.kind() == PhaseStep.Kind.REQUIRED)
                .toList();
        return new StepCount(
                (int) required.stream().filter(it -> it.state().isFinished()).count(), required.size());
    }

    /** Counts the required steps that are still to be completed, although their writer has finished. */
    int written(List<Todo> todos) {
        return (int) steps.stream()
                .filter(it -> it.kind() == PhaseStep.Kind.REQUIRED && it.isPending() && !it.isRepeated())
                .filter(it ->
                        todos.stream().anyMatch(todo -> todo.done() && it.form().equals(todo.step())))
                .count();
    }

    boolean has(String form) {
        return steps.stream().anyMatch(it -> it.form().equals(form));
    }

    /** The step whose answer has sent the phase back, while the steps up to it are being repeated. */
    Optional<PhaseStep> sentBackBy() {
        return steps.stream()
                .filter(it -> it.isRepeated() && it.state() != StepState.OPEN)
                .reduce((earlier, later) -> later);
    }

    Milestone milestone() {
        return initiative.milestone(phase);
    }
}
