package org.hito.assurance.finding.process;

import java.util.Map;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Finding.Action;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.RespondToFinding;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Handles the task in which the owner answers a finding, or answers again after it was returned. */
@Component
class AnswerFindingHandler implements FormHandler<AnswerFindingForm> {

    private final Findings findings;
    private final RespondToFinding respondToFinding;
    private final JsonMapper json;

    AnswerFindingHandler(Findings findings, RespondToFinding respondToFinding, JsonMapper json) {
        this.findings = findings;
        this.respondToFinding = respondToFinding;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Finding it = findings.ofTask(task.businessKey());
        ObjectNode data = json.createObjectNode().put("finding", it.words());
        return it.steps().isEmpty()
                ? new FormPrefill(data, Map.of(), Map.of("missing", "=true"))
                : FormPrefill.of(data.put("missing", it.steps().getLast().words()));
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AnswerFindingForm form) {
        respondToFinding.execute(findings.ofTask(task.businessKey()), Action.ANSWERED, form.answer());
        return Map.of();
    }
}
