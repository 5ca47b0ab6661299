package org.hito.creation.revision;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormField;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.problem.InvalidData;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.SourceWarnings;
import org.hito.workflow.prefill.AnswersInForce;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.step.StepDrafts;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.step.PlannedTask;
import org.hito.workflow.task.step.PlannedTasks;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Reads what the team has written in an open revision, and validates it. The caller checks that the user is in the team. */
@Component
public class RevisionDrafts {

    private final RevisionSteps steps;
    private final StepDrafts drafts;
    private final PlannedTasks plannedTasks;
    private final SourceWarnings sourceWarnings;
    private final AnswersInForce answers;
    private final RevisedAnswers revised;
    private final RevisionComparison comparison;
    private final MessageSource messages;

    RevisionDrafts(
            RevisionSteps steps,
            StepDrafts drafts,
            PlannedTasks plannedTasks,
            SourceWarnings sourceWarnings,
            AnswersInForce answers,
            RevisedAnswers revised,
            RevisionComparison comparison,
            MessageSource messages) {
        this.steps = steps;
        this.drafts = drafts;
        this.plannedTasks = plannedTasks;
        this.sourceWarnings = sourceWarnings;
        this.answers = answers;
        this.revised = revised;
        this.comparison = comparison;
        this.messages = messages;
    }

    public List<DraftedStep> of(Initiative initiative, StrategyRevision revision) {
        return steps.of(revision).stream().map(it -> read(initiative, it)).toList();
    }

    /** The drafts as the council would receive them. They may be incomplete. */
    public RevisionChanges preview(UUID initiative, List<DraftedStep> drafted) {
        List<RevisionContent.Step> written = drafted.stream()
                .filter(it -> it.changed() || (it.takesEffect() && it.errors().isEmpty()))
                .map(DraftedStep::content)
                .toList();
        return comparison.of(initiative, new RevisionContent("", written, List.of()));
    }

    /** The content of a submission. Throws if a step is not valid. */
    RevisionContent accept(List<DraftedStep> drafted, String grounds) {
        List<DraftedStep> invalid =
                drafted.stream().filter(it -> !it.errors().isEmpty()).toList();
        if (!invalid.isEmpty()) {
            throw new RevisionIncomplete(invalid);
        }
        for (DraftedStep step : drafted) {
            Draft draft = step.draft().draft();
            sourceWarnings.raise(step.draft().form().schema(), draft.answers(), draft.sources());
        }
        return new RevisionContent(
                grounds,
                drafted.stream()
                        .filter(DraftedStep::takesEffect)
                        .map(this::accepted)
                        .toList(),
                drafted.stream()
                        .filter(it -> !it.takesEffect())
                        .map(DraftedStep::form)
                        .toList());
    }

    private RevisionContent.Step accepted(DraftedStep step) {
        RevisionContent.Step typed = step.content();
        FormSubmission.Accepted valid =
                plannedTasks.accept(step.draft().step(), step.draft().form(), sent(step.draft()));
        return new RevisionContent.Step(
                typed.form(),
                typed.deployment(),
                typed.formVersion(),
                typed.first(),
                typed.before(),
                valid.data(),
                valid.evidence());
    }

    private DraftedStep read(Initiative initiative, PlannedTask step) {
        TaskForms.PreparedForm form = steps.form(step);
        StepDraft draft = drafts.read(step, null, form);
        boolean answered = answers.of(initiative.id(), step.form()).isPresent();
        boolean imported = initiative.milestone(Phase.STRATEGY).broughtIn()
                && revised.given(initiative.id(), step.form()).isEmpty();
        RevisionContent.Step content = new RevisionContent.Step(
                step.form(),
                form.form().deployment(),
                form.form().version(),
                !answered || imported,
                answered ? form.readable(form.initial()) : form.initial().objectNode(),
                form.readable(sent(draft)),
                Map.of());
        boolean changed =
                (draft.stored() != null || !draft.draft().sourceChanges().isEmpty())
                        && comparison.differs(initiative.id(), content);
        return new DraftedStep(steps.title(step), draft, content, changed, errors(draft));
    }

    private static ObjectNode sent(StepDraft draft) {
        TaskForms.PreparedForm form = draft.form();
        return form.schema().withoutHidden(draft.draft().data(), form.initial());
    }

    private List<InvalidData.Error> errors(StepDraft draft) {
        Locale locale = LocaleContextHolder.getLocale();
        String form = draft.step().form();
        Stream<InvalidData.Error> conflicts = draft.draft().hasConflicts()
                ? Stream.of(new InvalidData.Error(
                        form, "conflict", messages.getMessage("revision.step.conflict", null, locale)))
                : Stream.empty();
        return Stream.concat(
                        conflicts,
                        plannedTasks.errors(draft.step(), draft.form(), sent(draft)).stream()
                                .map(it -> new InvalidData.Error(
                                        form + "." + it.field(),
                                        it.code(),
                                        label(draft, it) + it.message(messages, locale))))
                .toList();
    }

    private static String label(StepDraft draft, FieldError error) {
        return draft.form()
                .schema()
                .field(error.field().replaceAll("\\[\\d+]", ""))
                .map(FormField::label)
                .filter(it -> !it.isBlank())
                .map(it -> it + (it.endsWith("?") ? " " : ": "))
                .orElse("");
    }
}
