package org.hito.creation.dossier;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.comparison.NamedStep;
import org.hito.creation.check.Figures;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.map.ClusterMap;
import org.hito.form.FormValue;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The view model of a dossier: an initiative's form answers for one phase, either in progress or as submitted to the
 * council.
 *
 * @param round the number of this submission or, for work in progress, of the next one
 * @param submitted null for work in progress
 * @param checks the results of the checks, in the user's language
 */
public record DossierView(
        Phase phase,
        int round,
        @Nullable Submitted submitted,
        List<Section> sections,
        List<Check> checks,
        List<Remark> remarks,
        List<Consultation> opinions,
        List<WaivedStep> waivers) {

    /** The id of a section on the page. The answers of a group's members follow one another and share a form. */
    public String anchor(int section) {
        String form = sections.get(section).form();
        return section > 0 && sections.get(section - 1).form().equals(form) ? form + "-" + section : form;
    }

    /** Whether it is work in progress that contains the director's submission. */
    public boolean hasSubmissionForm() {
        return submitted == null && sections.stream().anyMatch(it -> it.form().equals("submit-milestone"));
    }

    DossierView with(List<Section> others) {
        return new DossierView(phase, round, submitted, others, checks, remarks, opinions, waivers);
    }

    /** @param intact whether the content still has the hash that the council was given */
    public record Submitted(Instant at, String item, String sha256, boolean intact) {}

    /**
     * A step of the phase.
     *
     * @param values answers with the labels of the form that was filled in
     * @param data the same as it was sent; an open advisory seat is empty
     * @param earlier how many versions came before
     * @param may the actions that the user may take: {@code correct}
     * @param fixed why it cannot be corrected although other steps can, or null
     * @param outdated whether it is a review, and the answers in {@code changedSince} have changed since
     * @param task the id of an outdated review's task; otherwise null
     */
    public record Section(
            String form,
            String step,
            String title,
            Instant at,
            String author,
            int earlier,
            List<FormValue> values,
            JsonNode data,
            @Nullable Picture picture,
            List<String> may,
            @Nullable String fixed,
            boolean outdated,
            List<AnswerDifference> changedSince,
            @Nullable String task) {

        public List<String> summary() {
            return StepSummary.of(values);
        }

        Section correctable() {
            return new Section(
                    form,
                    step,
                    title,
                    at,
                    author,
                    earlier,
                    values,
                    data,
                    picture,
                    List.of("correct"),
                    null,
                    outdated,
                    changedSince,
                    task);
        }

        Section fixed(String why) {
            return new Section(
                    form,
                    step,
                    title,
                    at,
                    author,
                    earlier,
                    values,
                    data,
                    picture,
                    List.of(),
                    why,
                    outdated,
                    changedSince,
                    task);
        }
    }

    /**
     * @param notAssessed whether the check is not met because its step was not done
     * @param figures what was counted, by reason; empty in a dossier that was submitted before figures were stored
     * @param unjustified the reasons that are gaps without a measure
     */
    public record Check(
            PhaseCheck.Kind kind,
            boolean met,
            boolean notAssessed,
            List<String> reasons,
            Map<String, List<String>> figures,
            String source,
            List<String> unjustified) {

        public String counted(String reason) {
            return Figures.line(figures.getOrDefault(reason, List.of()));
        }

        /** The reason with its figures. */
        public String sentence(String reason) {
            return Figures.after(reason, figures.getOrDefault(reason, List.of()));
        }

        /** All figures of the check, each once. */
        public String counted() {
            return Figures.line(
                    figures.values().stream().flatMap(List::stream).distinct().toList());
        }
    }

    /**
     * A consultation of the advisory council.
     *
     * @param missing names of those who gave no opinion
     * @param outdated whether the answers in {@code changedSince} have changed since the advisers were asked
     */
    public record Consultation(
            String request,
            String title,
            Instant closedAt,
            String endedBy,
            List<Voice> given,
            List<String> missing,
            boolean outdated,
            List<AnswerDifference> changedSince) {}

    /** One adviser's opinion with its reasons. */
    public record Voice(String name, String institution, String opinion, String grounds) {}

    /** A step that was waived when the initiative was migrated to a new model. */
    public record WaivedStep(UUID id, String element, String step, String grounds, Instant at) {}

    /** @param steps the steps that the remark names */
    public record Remark(
            int number,
            String institution,
            String remark,
            @Nullable String answer,
            List<NamedStep> steps) {}

    /** One point of a chart: its label, its value, and the value as text. */
    public record Point(String label, String value, String text) {}

    /**
     * The chart shown beside a step's answers; one of the three is set.
     *
     * @param radar ratings of 0 to 3
     * @param bars amounts
     */
    public record Picture(
            String title,
            List<Point> radar,
            List<Point> bars,
            @Nullable ClusterMap map) {}
}
