package org.hito.assurance.finding.process;

import java.util.Map;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Finding.Action;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.RespondToFinding;
import org.hito.assurance.finding.process.JudgeAnswerForm.Decision;
import org.hito.command.Irreversible;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles the task in which the auditor who wrote a finding reviews the answer to it, and closes the finding or sends it
 * back.
 */
@Component
@Irreversible(value = "confirm.close-finding", field = "decision", option = "CLOSE")
class JudgeAnswerHandler implements FormHandler<JudgeAnswerForm> {

    private final Findings findings;
    private final RespondToFinding respondToFinding;
    private final JsonMapper json;

    JudgeAnswerHandler(Findings findings, RespondToFinding respondToFinding, JsonMapper json) {
        this.findings = findings;
        this.respondToFinding = respondToFinding;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Finding it = findings.ofTask(task.businessKey());
        return FormPrefill.of(json.createObjectNode()
                .put("finding", it.words())
                .put("answer", it.steps().getLast().words()));
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, JudgeAnswerForm form) {
        boolean closed = form.decision() == Decision.CLOSE;
        respondToFinding.execute(
                findings.ofTask(task.businessKey()), closed ? Action.CLOSED : Action.RETURNED, form.grounds());
        return Map.of("settled", closed);
    }
}
