package org.hito.creation.milestone.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.creation.milestone.AnswerRemarks;
import org.hito.creation.milestone.ReturnedMilestoneLoader;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.Remarks;
import org.hito.form.FormOption;
import org.hito.initiative.Phase;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.step.RepeatableSteps;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the director's task after the council has sent a milestone back: shows the council's latest remarks, and
 * records the steps that the director chooses to redo. The steps that the remarks name are preselected.
 */
@Component
class AnswerRemarksHandler implements FormHandler<AnswerRemarksForm> {

    private final AnswerRemarks answerRemarks;
    private final ReturnedMilestoneLoader returned;
    private final JsonMapper json;
    private final RepeatableSteps repeatable;
    private final MessageSource messages;

    AnswerRemarksHandler(
            AnswerRemarks answerRemarks,
            ReturnedMilestoneLoader returned,
            JsonMapper json,
            RepeatableSteps repeatable,
            MessageSource messages) {
        this.answerRemarks = answerRemarks;
        this.returned = returned;
        this.json = json;
        this.repeatable = repeatable;
        this.messages = messages;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Phase phase = PhaseModels.of(task.process());
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("remarks");
        List<Remarks.Numbered> remarks = returned.remarks(task.initiativeId(), phase);
        remarks.forEach(it -> rows.addObject()
                .put("number", it.number())
                .put("from", it.institution())
                .put("remark", it.remark()));
        List<String> answers = returned.earlierAnswers(task.initiativeId(), phase);
        for (int row = 0; row < answers.size(); row++) {
            ((ObjectNode) rows.get(row)).put("answer", answers.get(row));
        }
        List<FormOption> steps = repeatable.among(returned.steps(task.initiativeId(), phase), task);
        // After a recall the remarks have been answered, and the director's own choice stays.
        if (answers.isEmpty()) {
            steps.stream()
                    .filter(it -> !numbersNaming(it, remarks).isEmpty())
                    .forEach(it -> data.withArrayProperty("reopen").add(it.value()));
        }
        return new FormPrefill(
                data,
                Map.of(
                        "reopenSteps",
                        steps.stream()
                                .map(it -> labelled(it, numbersNaming(it, remarks)))
                                .toList()));
    }

    private static List<String> numbersNaming(FormOption step, List<Remarks.Numbered> remarks) {
        return remarks.stream()
                .filter(it -> it.steps().contains(step.value()))
                .map(it -> String.valueOf(it.number()))
                .toList();
    }

    private FormOption labelled(FormOption step, List<String> numbers) {
        if (numbers.isEmpty()) {
            return step;
        }
        Object[] arguments = {step.label(), numbers.size(), String.join(", ", numbers)};
        return new FormOption(
                step.value(),
                messages.getMessage("creation.returned.named-step", arguments, LocaleContextHolder.getLocale()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AnswerRemarksForm form) {
        answerRemarks.execute(
                task.initiativeId(),
                PhaseModels.of(task.process()),
                Objects.requireNonNullElse(form.reopen(), List.of()));
        return Map.of();
    }
}
