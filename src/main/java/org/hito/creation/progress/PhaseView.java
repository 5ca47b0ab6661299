package org.hito.creation.progress;

import java.time.LocalDate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.creation.check.Figures;
import org.hito.creation.check.Requirement;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.routing.ReleaseClaimedTask.Offer;
import org.jspecify.annotations.Nullable;

/**
 * What the page of a phase shows. Councils and advisers get only the count and the date.
 *
 * @param status whom the phase waits for, or why it cannot be written
 * @param next the reader's next thing to do
 * @param phases the pages of all four phases
 * @param questions where its questions download as a Word file; null outside the team
 * @param releaseOffers what the reader can do about each claimed task, by its id
 */
public record PhaseView(
        Milestone milestone,
        StepCount count,
        @Nullable String status,
        @Nullable Link next,
        List<StepRow> rows,
        List<Check> checks,
        Map<Phase, String> phases,
        @Nullable String questions,
        LocalDate today,
        Map<String, Offer> releaseOffers) {

    public record Link(String label, String url) {}

    /**
     * One point of what the milestone needs.
     *
     * @param step the name of the step that answers it
     * @param link where it can be closed; null if it can only be justified
     */
    public record Check(
            String text,
            List<String> figures,
            Requirement.State state,
            @Nullable String step,
            @Nullable Link link) {

        public String counted() {
            return Figures.line(figures);
        }

        /** Whether the page says where to close it, or that it must be justified. */
        public boolean hasAdvice() {
            return state == Requirement.State.MISSING || (state == Requirement.State.UNANSWERED && link != null);
        }

        public String icon() {
            return switch (state) {
                case MET -> "circle-check";
                case MISSING -> "alert-triangle";
                case UNANSWERED -> "circle-dashed";
            };
        }
    }

    /** The checks that share a state and the place to close them. */
    public Collection<List<Check>> groupedChecks() {
        return checks.stream()
                .collect(Collectors.groupingBy(
                        it -> Map.entry(it.state, Optional.ofNullable(it.link)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    /** Whether the reader can write or correct one of its steps. */
    public boolean takesFile() {
        return rows.stream()
                .anyMatch(it -> it.found().permissionToDraft().isGranted()
                        || (it.state() == StepState.DONE
                                && milestone.status().open()
                                && it.found().initiative().isActive()));
    }

    public String questionsUpload() {
        return Objects.toString(questions, "").replace("questions.docx", "word-imports");
    }

    public Phase phase() {
        return milestone.phase();
    }

    /** Whether it has a row for this open task. */
    public boolean lists(TaskRow task) {
        return rows.stream()
                .flatMap(it -> it.step().open().stream())
                .anyMatch(it -> it.id().equals(task.id()));
    }

    public Offer releaseOffer(TaskRow claimed) {
        return releaseOffers.getOrDefault(claimed.id(), Offer.NOTHING);
    }

    PhaseView withReleaseOffers(Map<String, Offer> offers) {
        return new PhaseView(milestone, count, status, next, rows, checks, phases, questions, today, offers);
    }

    static String questionsPath(Initiative initiative, Phase phase) {
        return "/initiatives/" + initiative.id() + "/phases/" + phase + "/questions.docx";
    }

    /** The current phase is on the initiative's overview. */
    static String path(Initiative initiative, Phase phase) {
        return "/initiatives/" + initiative.id()
                + (WritablePhases.current(initiative).equals(Optional.of(phase)) ? "" : "/phases/" + phase);
    }
}
