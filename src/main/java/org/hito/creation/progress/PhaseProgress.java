package org.hito.creation.progress;

import java.util.List;
import java.util.Optional;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;

/** The steps of one phase of an initiative, in the model that it runs on or would start with. */
record PhaseProgress(Initiative initiative, Phase phase, String definition, List<PhaseStep> steps) {

    StepCount count() {
        List<PhaseStep> required = steps.stream()
                .filter(it -> it.kind() == PhaseStep.Kind.REQUIRED)
                .toList();
        return new StepCount(
                (int) required.stream().filter(it -> it.state().isFinished()).count(), required.size());
    }

    /** @param name the id of the step's form, or else its name */
    Optional<PhaseStep> step(String name) {
        return steps.stream().filter(it -> it.form().equals(name)).findFirst().or(() -> steps.stream()
                .filter(it -> it.name().equals(name))
                .findFirst());
    }

    Milestone milestone() {
        return initiative.milestone(phase);
    }
}
