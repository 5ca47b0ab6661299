package org.hito.creation.dossier;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.council.advisory.Consultations;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.step.StepRuns;
import org.springframework.stereotype.Component;

/** Tells whether a council, an adviser or a reviewer has had a step before them. Only then does its correction need a reason. */
@Component
class ReviewedWork {

    private final FrozenDossiers frozen;
    private final Consultations consultations;
    private final StepRuns runs;
    private final Reviews reviews;

    ReviewedWork(FrozenDossiers frozen, Consultations consultations, StepRuns runs, Reviews reviews) {
        this.frozen = frozen;
        this.consultations = consultations;
        this.runs = runs;
        this.reviews = reviews;
    }

    boolean includes(Initiative initiative, Phase phase, FormEntry step) {
        List<TaskRow> tasks =
                runs.of(PhaseModels.process(phase), initiative.id().toString());
        Instant written = tasks.stream()
                .filter(it -> it.form().equals(step.form()))
                .flatMap(it -> Stream.ofNullable(it.doneAt()))
                .findFirst()
                .orElse(step.at());
        return tasks.stream().anyMatch(it -> isReviewSince(it, written))
                || (initiative.milestone(phase).round() > 0
                        && frozen.of(initiative.id()).stream()
                                .anyMatch(it -> it.phase() == phase && !it.at().isBefore(written)))
                || (ConsultedPhaseAnswers.includes(step)
                        && consultations.of(initiative.id(), phase).stream()
                                .anyMatch(it -> !it.askedAt().isBefore(written)));
    }

    /** A reviewer reads the phase's answers from the moment their task opens. */
    private boolean isReviewSince(TaskRow task, Instant written) {
        Instant lastSeen = Objects.requireNonNullElse(task.doneAt(), task.created());
        return (task.state() == TaskRow.State.OPEN || !lastSeen.isBefore(written)) && reviews.isReview(task);
    }
}
