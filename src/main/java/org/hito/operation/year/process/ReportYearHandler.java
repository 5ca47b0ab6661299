package org.hito.operation.year.process;

import java.util.Map;
import java.util.UUID;
import org.hito.operation.year.report.ReportDraft;
import org.hito.operation.year.submission.YearSubmissions;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Prefills a draft summary for the director to edit, and submits the report to the council. */
@Component
class ReportYearHandler implements FormHandler<ReportYearForm> {

    private final ReportDraft draft;
    private final YearSubmissions yearSubmissions;
    private final JsonMapper json;
    private final FormEntries entries;

    ReportYearHandler(ReportDraft draft, YearSubmissions yearSubmissions, JsonMapper json, FormEntries entries) {
        this.draft = draft;
        this.yearSubmissions = yearSubmissions;
        this.json = json;
        this.entries = entries;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        // After a recall, the director goes on from what was submitted.
        String summary = entries.newestAbout(task.businessKey(), task.form())
                .map(it -> it.data().path("summary").asString(""))
                .orElseGet(() -> draft.of(UUID.fromString(task.businessKey())));
        return FormPrefill.of(json.createObjectNode().put("summary", summary));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportYearForm form) {
        UUID item = yearSubmissions.submitReport(UUID.fromString(task.businessKey()), form.summary());
        return Map.of("itemId", item.toString());
    }
}
