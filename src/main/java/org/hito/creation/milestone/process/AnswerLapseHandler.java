package org.hito.creation.milestone.process;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.milestone.ReopenMilestone;
import org.hito.creation.milestone.ReturnedMilestoneLoader;
import org.hito.creation.phase.ReopenedMilestones;
import org.hito.creation.phase.Reopening;
import org.hito.platform.text.Excerpts;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles the director's task after the council has voted again on a milestone, because a condition was not met in
 * time, and sent it back. Shows the condition and the council's remarks, and stores the answer for the next vote.
 */
@Component
class AnswerLapseHandler implements FormHandler<AnswerLapseForm> {

    private static final int LONGEST = 8_000;

    private final ReopenedMilestones reopenedMilestones;
    private final ReopenMilestone reopenMilestone;
    private final ReturnedMilestoneLoader returned;
    private final JsonMapper json;

    AnswerLapseHandler(
            ReopenedMilestones reopenedMilestones,
            ReopenMilestone reopenMilestone,
            ReturnedMilestoneLoader returned,
            JsonMapper json) {
        this.reopenedMilestones = reopenedMilestones;
        this.reopenMilestone = reopenMilestone;
        this.returned = returned;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Reopening reopening = reopenedMilestones.get(UUID.fromString(task.businessKey()));
        String remarks = returned.remarks(reopening.initiative(), reopening.phase()).stream()
                .map(it -> it.institution() + ": " + it.remark())
                .collect(Collectors.joining("\n"));
        return FormPrefill.of(json.createObjectNode()
                .put("condition", reopening.text())
                .put("remarks", Excerpts.within(remarks, LONGEST)));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AnswerLapseForm form) {
        reopenMilestone.answer(
                UUID.fromString(task.businessKey()), form.answer().strip());
        return Map.of();
    }
}
