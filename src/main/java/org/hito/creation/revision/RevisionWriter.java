package org.hito.creation.revision;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.pending.InAppNotifications;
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
    private final InAppNotifications notifications;
    private final RevisionGrounds grounds;

    RevisionWriter(
            RevisionTable table,
            RevisionSubmissions submissions,
            StepDraftTable drafts,
            DirectorTodos todos,
            AuditLog auditLog,
            InAppNotifications notifications,
            RevisionGrounds grounds) {
        this.table = table;
        this.submissions = submissions;
        this.drafts = drafts;
        this.todos = todos;
        this.auditLog = auditLog;
        this.notifications = notifications;
        this.grounds = grounds;
    }

    /** The key of the to-do that a return gives the director. */
    static String returnedTodo(StrategyRevision revision) {
        return "revision returned " + revision.item();
    }

    /** Tells the other writers where the revision is, until it is submitted or ends. */
    void announce(StrategyRevision revision, Initiative initiative, Set<UUID> writers) {
        notifications.put(
                writers.stream()
                        .filter(it -> !it.equals(initiative.directing()))
                        .map(it -> InAppNotifications.key("person", it))
                        .toList(),
                CreationAuditEvents.REVISION_OPENED,
                Map.of("name", initiative.name(), "path", revision.path()),
                initiative.id());
    }

    /** Its drafts end with it. What was submitted stays. */
    StrategyRevision save(StrategyRevision revision, String event) {
        table.put(revision);
        auditLog.record(RevisionRecords.TYPE.entry(event, revision));
        if (!revision.status().open()) {
            drafts.deleteAll(revision.initiative(), StrategyRevision.PART_OF);
            grounds.drop(revision);
            todos.setDone(returnedTodo(revision), true);
            notifications.withdraw(revision.path());
        }
        return revision;
    }

    StrategyRevision submit(StrategyRevision before, RevisionSubmission submission) {
        StrategyRevision submitted = before.submittedAs(submission.item());
        table.put(submitted);
        submissions.add(submission);
        grounds.drop(before);
        auditLog.record(RevisionRecords.TYPE
                .entry(CreationAuditEvents.REVISION_SUBMITTED, submitted)
                .with("submission", submission.number())
                .with("submittedAt", submission.at().toString())
                .with("sha256", submission.sha256()));
        todos.setDone(returnedTodo(before), true);
        notifications.withdraw(before.path());
        return submitted;
    }
}
