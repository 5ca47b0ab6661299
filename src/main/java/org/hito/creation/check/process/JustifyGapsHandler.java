package org.hito.creation.check.process;

import java.util.Map;
import org.hito.creation.check.PhaseGaps;
import org.hito.creation.phase.PhaseModels;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the task in which the team justifies each gap that the checks found. */
@Component
class JustifyGapsHandler implements FormHandler<JustifyGapsForm> {

    private final PhaseGaps gaps;
    private final JsonMapper json;

    JustifyGapsHandler(PhaseGaps gaps, JsonMapper json) {
        this.gaps = gaps;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("gaps");
        gaps.of(task.initiativeId(), PhaseModels.of(task.process()))
                .forEach(gap -> rows.addObject().put("gap", gap));
        return FormPrefill.of(data);
    }

    /** The justification is stored with the dossier; nothing else changes. */
    @Override
    public Map<String, Object> submitted(TaskFacts task, JustifyGapsForm form) {
        return Map.of();
    }
}
