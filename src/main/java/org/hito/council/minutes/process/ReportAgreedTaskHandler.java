package org.hito.council.minutes.process;

import java.util.Map;
import java.util.UUID;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.actionitem.ReportActionItem;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Handles the task in which the assignee reports on an action item, for review at the next session. */
@Component
class ReportAgreedTaskHandler implements FormHandler<ReportAgreedTaskForm> {

    private final ReportActionItem report;
    private final People people;
    private final JsonMapper json;

    ReportAgreedTaskHandler(ReportActionItem report, People people, JsonMapper json) {
        this.report = report;
        this.people = people;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ActionItem agreed = report.ofTask(UUID.fromString(task.businessKey()));
        UUID person = agreed.what().person();
        String who = person == null
                ? agreed.what().name()
                : people.find(person).map(PersonView::displayName).orElse("");
        return FormPrefill.of(
                json.createObjectNode().put("task", agreed.what().text()).put("who", who));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportAgreedTaskForm form) {
        report.execute(
                UUID.fromString(task.businessKey()),
                form.result() == ReportAgreedTaskForm.Result.DONE,
                form.told().strip());
        return Map.of();
    }
}
