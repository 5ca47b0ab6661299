package org.hito.creation.revision;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.comparison.NamedStep;
import org.hito.council.comparison.ValueDifference;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.Item;
import org.hito.creation.heading.ChapterHeadings;
import org.hito.creation.map.ClusterMap;
import org.hito.creation.map.MapDrawing;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.map.MapState;
import org.hito.creation.phase.FormTitles;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.RenamedRows;
import org.hito.form.UntickedBoxes;
import org.hito.platform.print.Drawing;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares a revision's answers with those that were in force. Callers check access. */
@Component
public class RevisionComparison implements FrozenDocumentRenderer {

    private final RevisionSubmissions submissions;
    private final FormTitles forms;
    private final TaskBrowserForm browser;
    private final MapDrawings maps;
    private final MessageSource messages;

    RevisionComparison(
            RevisionSubmissions submissions,
            FormTitles forms,
            TaskBrowserForm browser,
            MapDrawings maps,
            MessageSource messages) {
        this.submissions = submissions;
        this.forms = forms;
        this.browser = browser;
        this.maps = maps;
        this.messages = messages;
    }

    /** Empty if the submission was damaged outside Hito. */
    public Optional<RevisionChanges> of(RevisionSubmission submission) {
        return submissions.content(submission).map(it -> of(submission.initiative(), it));
    }

    /** Empty for another kind of matter. */
    public Optional<RevisionChanges> of(Item item) {
        return submissions.of(item).flatMap(this::of);
    }

    /** The answers of the map that a matter proposes. Empty unless it revises the map. */
    public Optional<JsonNode> map(Item item) {
        return submissions.of(item).flatMap(submissions::content).stream()
                .flatMap(it -> it.steps().stream())
                .filter(it -> it.form().equals(ClusterMap.FORM))
                .<JsonNode>map(RevisionContent.Step::data)
                .findFirst();
    }

    /**
     * The answers that a matter proposes, for a comparison with a later submission. Empty for another kind of matter.
     *
     * @param later the later submission, or the matter itself
     */
    public Optional<LabelledValues> proposed(Item item, Item later) {
        return submissions
                .of(item)
                .flatMap(submission -> submissions.content(submission).map(content -> {
                    Map<String, ObjectNode> laterAnswers = submissions.of(later).flatMap(submissions::content).stream()
                            .flatMap(it -> it.steps().stream())
                            .collect(Collectors.toMap(RevisionContent.Step::form, RevisionContent.Step::data));
                    LabelledValues values = new LabelledValues();
                    for (RevisionContent.Step step : content.steps()) {
                        FormSchema schema = schema(step);
                        RenamedRows renamed = RenamedRows.between(
                                schema, step.data(), laterAnswers.getOrDefault(step.form(), step.data()));
                        values.addAnswers(
                                title(step.form()),
                                values(submission.initiative(), step, renamed.followedIn(schema, step.data())),
                                renamed);
                    }
                    return values;
                }));
    }

    RevisionChanges of(UUID initiative, RevisionContent content) {
        return new RevisionChanges(
                content.grounds(),
                content.steps().stream().map(it -> step(initiative, it)).toList(),
                content.unchanged().stream().map(this::title).toList());
    }

    boolean differs(UUID initiative, RevisionContent.Step step) {
        return !values(initiative, step, step.before()).equals(values(initiative, step, step.data()));
    }

    @Override
    public Optional<RenderedDocument> read(String path) {
        return submissions
                .at(path)
                .flatMap(this::of)
                .map(changes -> new RenderedDocument(
                        changes.grounds(),
                        "creation/revision-changes :: printed",
                        changes,
                        changes.steps().stream()
                                .flatMap(it -> File.in(it.values()))
                                .toList()));
    }

    private RevisionChanges.Step step(UUID initiative, RevisionContent.Step step) {
        String title = title(step.form());
        List<FormValue> after = values(initiative, step, step.data());
        ChapterHeadings headings = new ChapterHeadings(messages, LocaleContextHolder.getLocale(), step.form());
        FormSchema schema = schema(step);
        RenamedRows renamed = RenamedRows.between(schema, step.before(), step.data());
        List<ValueDifference> changes = step.before().isEmpty()
                ? List.of()
                : NamedStep.compared(
                                step.form(),
                                title,
                                headings.withHeadings(
                                        values(initiative, step, renamed.followedIn(schema, step.before()))),
                                headings.withHeadings(after),
                                renamed)
                        .changes();
        Drawing mapBefore = map(step, step.before());
        Drawing mapAfter = map(step, step.data());
        boolean redrawn = !Objects.equals(mapBefore, mapAfter);
        return new RevisionChanges.Step(
                step.form(),
                title,
                step.first(),
                changes,
                after,
                redrawn ? mapBefore : null,
                redrawn || step.first() ? mapAfter : null);
    }

    /** The desired state shows both what exists and what is missing. */
    private @Nullable Drawing map(RevisionContent.Step step, ObjectNode answers) {
        return step.form().equals(ClusterMap.FORM)
                ? maps.untitled(answers, MapState.SHOULD_BE)
                        .map(MapDrawing::drawing)
                        .orElse(null)
                : null;
    }

    private List<FormValue> values(UUID initiative, RevisionContent.Step step, ObjectNode answers) {
        return FormValues.of(
                schema(step),
                UntickedBoxes.without(answers),
                browser.documents(initiative),
                messages,
                LocaleContextHolder.getLocale());
    }

    private FormSchema schema(RevisionContent.Step step) {
        return forms.schema(step.deployment(), step.form());
    }

    private String title(String form) {
        return messages.getMessage("revision.subject." + form, null, LocaleContextHolder.getLocale());
    }
}
