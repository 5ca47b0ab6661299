package org.hito.creation.milestone.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.creation.milestone.AnswerRemarks;
import org.hito.creation.milestone.ReturnedMilestoneLoader;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.RepeatableSteps;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the director's task after the council has sent a milestone back: shows the council's latest remarks, and
 * records the steps that the director chooses to redo.
 */
@Component
class AnswerRemarksHandler implements FormHandler<AnswerRemarksForm> {

    private final AnswerRemarks answerRemarks;
    private final ReturnedMilestoneLoader returned;
    private final JsonMapper json;
    private final RepeatableSteps repeatable;

    AnswerRemarksHandler(
            AnswerRemarks answerRemarks,
            ReturnedMilestoneLoader returned,
            JsonMapper json,
            RepeatableSteps repeatable) {
        this.answerRemarks = answerRemarks;
        this.returned = returned;
        this.json = json;
        this.repeatable = repeatable;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Phase phase = PhaseModels.of(task.process());
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("remarks");
        returned.remarks(task.initiativeId(), phase).forEach(it -> rows.addObject()
                .put("number", it.number())
                .put("from", it.institution())
                .put("remark", it.remark()));
        List<String> answers = returned.earlierAnswers(task.initiativeId(), phase);
        for (int row = 0; row < answers.size(); row++) {
            ((ObjectNode) rows.get(row)).put("answer", answers.get(row));
        }
        return new FormPrefill(
                data, Map.of("reopenSteps", repeatable.among(returned.steps(task.initiativeId(), phase), task)));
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
