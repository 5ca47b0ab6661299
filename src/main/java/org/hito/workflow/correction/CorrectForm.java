package org.hito.workflow.correction;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.FormVersion;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.draft.SourceWarnings;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reopens the form of a completed task and stores the corrected answers as its newest version. The process does not advance.
 * The module that owns the process decides until when this is allowed.
 */
@Component
public class CorrectForm {

    private final MyTasks myTasks;
    private final HandleTask handle;
    private final FormEntries entries;
    private final TaskForms forms;
    private final ProcessAnswers answers;
    private final CorrectionReasonField reason;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;
    private final Processes processes;
    private final ChangedSources changedSources;
    private final SourceWarnings sourceWarnings;
    private final StartDrafts drafts;

    CorrectForm(
            MyTasks myTasks,
            HandleTask handle,
            FormEntries entries,
            TaskForms forms,
            ProcessAnswers answers,
            CorrectionReasonField reason,
            AuditLog auditLog,
            CurrentUser currentUser,
            JsonMapper json,
            Clock clock,
            Processes processes,
            ChangedSources changedSources,
            SourceWarnings sourceWarnings,
            StartDrafts drafts) {
        this.myTasks = myTasks;
        this.handle = handle;
        this.entries = entries;
        this.forms = forms;
        this.answers = answers;
        this.reason = reason;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
        this.processes = processes;
        this.changedSources = changedSources;
        this.sourceWarnings = sourceWarnings;
        this.drafts = drafts;
    }

    /** Returns those of the tasks that the current user could do today if they were still open. */
    public Set<String> doableByCurrentUser(Collection<String> tasks) {
        return myTasks.doable(tasks);
    }

    /** Whether the form's effects can be reapplied with other answers. */
    public boolean supportsCorrection(String form) {
        return forms.correctable(form);
    }

    /** Returns the form with its current answers and an extra field for the reason. */
    public TaskForms.PreparedForm correctionForm(FormEntry entry, boolean needsReason) {
        return correctionForm(entry, handle.finished(entry.task()), needsReason);
    }

    private TaskForms.PreparedForm correctionForm(FormEntry entry, HandleTask.Finished task, boolean needsReason) {
        TaskForms.PreparedForm form = task.handed();
        // The second id keeps this draft apart from that of a command with the same form.
        return reason.addTo(form, needsReason)
                .withSources(changedSources.since(entry, form.schema(), form.sources()))
                .on(new StartFormSubject(entry.initiative(), entry.initiative()));
    }

    /**
     * Stores the answers as the newest version and reapplies the form's effects. Unchanged answers only record that the user
     * keeps them, although their sources have changed.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(FormEntry before, ObjectNode sent, boolean needsReason) {
        HandleTask.Finished task = handle.finished(before.task());
        TaskForms.PreparedForm preparedForm = correctionForm(before, task, needsReason);
        FormSubmission.Accepted accepted = forms.accept(task.row(), preparedForm, sent);
        String grounds = reason.extract(accepted.data());
        ObjectNode after = (ObjectNode) json.readTree(accepted.data().toString());
        ObjectNode changes = AnswerChanges.between(before.data(), after);
        if (changes.isEmpty()
                && preparedForm
                        .asDraft()
                        .following(preparedForm.sources())
                        .sourceChanges()
                        .isEmpty()) {
            throw new BadInput("problem.nothing-corrected");
        }
        // Only a page has shown the choices of the user's draft.
        FormSources sources = FormVersion.sent().isPresent() ? drafts.sources(preparedForm) : preparedForm.sources();
        ObjectNode identified = preparedForm.identified(ListIds.of(sent).applyTo(after), null);
        sourceWarnings.raise(preparedForm.schema(), ListIds.NONE.identify(identified), sources);
        ListIds rowIds = preparedForm.withSources(sources).idsOf(identified);
        if (changes.isEmpty()) {
            entries.replaceRowIds(before, rowIds);
            return;
        }
        // After a migration, the process follows another model than the finished task did.
        String followed = processes
                .node(task.row().process(), task.row().businessKey())
                .map(Processes.ProcessNode::definitionId)
                .orElse(task.row().processDefinition());
        List<String> deciding = answers.changed(followed, before.form(), before.data(), after);
        if (!deciding.isEmpty()) {
            throw new StateConflict(
                    "problem.correction-decides-path",
                    preparedForm.schema().field(deciding.get(0)).orElseThrow().label());
        }
        Map<String, Object> facts = forms.runHandler(task.row(), preparedForm, after, rowIds);
        if (!facts.isEmpty()) {
            throw new IllegalStateException("A gateway has read what " + before.form() + " answered");
        }
        UUID person = currentUser.person();
        Instant now = later(before.at());
        entries.correct(before, preparedForm.form(), after, rowIds, grounds, person, now);
        auditLog.record(
                AuditEntry.of(AuditStream.initiativeOrSystem(before.initiative()), WorkflowAuditEvents.TASK_CORRECTED)
                        .with("task", before.task())
                        .with("process", before.process())
                        .with("element", task.row().element())
                        .with("definition", before.element())
                        .with("form", before.form())
                        .with("grounds", grounds)
                        .with("data", changes)
                        .with("submittedAt", now.toString())
                        .reference(preparedForm.form().reference())
                        .evidence(accepted.evidence()));
    }

    /** Returns a time after the previous version's, even within one clock tick, because the newest version counts. */
    private Instant later(Instant before) {
        Instant next = before.plus(Duration.ofNanos(1_000));
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        return now.isBefore(next) ? next : now;
    }
}
