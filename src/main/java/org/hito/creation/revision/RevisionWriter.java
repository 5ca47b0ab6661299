package org.hito.creation.revision;

import org.hito.audit.AuditLog;
import org.hito.creation.CreationAuditEvents;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.stereotype.Component;

/** Stores a change to a revision with its audit entry. The caller holds the initiative's lock. */
@Component
class RevisionWriter {

    private final RevisionTable table;
    private final RevisionSubmissions submissions;
    private final StepDraftTable drafts;
    private final DirectorTodos todos;
    private final AuditLog auditLog;

    RevisionWriter(
            RevisionTable table,
            RevisionSubmissions submissions,
            StepDraftTable drafts,
            DirectorTodos todos,
            AuditLog auditLog) {
        this.table = table;
        this.submissions = submissions;
        this.drafts = drafts;
        this.todos = todos;
        this.auditLog = auditLog;
    }

    /** The key of the to-do that a return gives the director. */
    static String returnedTodo(StrategyRevision revision) {
        return "revision returned " + revision.item();
    }

    /** Its drafts end with it. What was submitted stays. */
    StrategyRevision save(StrategyRevision revision, String event) {
        table.put(revision);
        auditLog.record(RevisionRecords.TYPE.entry(event, revision));
        if (!revision.status().open()) {
            drafts.deleteAll(revision.initiative(), StrategyRevision.PART_OF);
            todos.setDone(returnedTodo(revision), true);
        }
        return revision;
    }

    StrategyRevision submit(StrategyRevision before, RevisionSubmission submission) {
        StrategyRevision submitted = before.submittedAs(submission.item());
        table.put(submitted);
        submissions.add(submission);
        auditLog.record(RevisionRecords.TYPE
                .entry(CreationAuditEvents.REVISION_SUBMITTED, submitted)
                .with("submission", submission.number())
                .with("submittedAt", submission.at().toString())
                .with("sha256", submission.sha256()));
        todos.setDone(returnedTodo(before), true);
        return submitted;
    }
}
