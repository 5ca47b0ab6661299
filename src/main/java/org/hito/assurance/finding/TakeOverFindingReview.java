package org.hito.assurance.finding;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.finding.Finding.Status;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.pending.InAppNotifications;

/** Lets another auditor review the answer to a finding whose author is no longer an auditor. */
@CommandRoute(
        name = "take-review",
        summary = "Take over the review of a finding's answer",
        page = "/findings/{id}/review",
        operation = "finding_review",
        notice = "finding.review-taken")
public class TakeOverFindingReview implements ButtonCommand<Finding, Finding> {

    private static final String OWNER = "owner";
    private static final String JUDGE = "UserTask_JudgeAnswer";

    private final FindingAuditWriter auditLog;
    private final TaskOperations tasks;
    private final People people;

    TakeOverFindingReview(FindingAuditWriter auditLog, TaskOperations tasks, People people) {
        this.auditLog = auditLog;
        this.tasks = tasks;
        this.people = people;
    }

    /** Who reviews an answer: the finding's author or, if that person is no longer an auditor, all auditors. */
    public List<String> judges(Finding finding) {
        List<PersonView> auditors = people.withRole(Role.AUDITOR);
        return auditors.isEmpty() || judges(finding.writer(), auditors)
                ? List.of(InAppNotifications.key(OWNER, finding.writer()))
                : auditors.stream()
                        .map(it -> InAppNotifications.key(OWNER, it.id()))
                        .toList();
    }

    @Override
    public Permission permission(Finding finding) {
        return people.permission(Role.AUDITOR)
                .unless(finding.status() != Status.ANSWERED, () -> new StateConflict("problem.finding-unanswered"))
                .unless(
                        judges(finding.writer(), people.withRole(Role.AUDITOR)),
                        () -> new StateConflict("problem.finding-reviewed-by-writer"));
    }

    @Override
    public Finding execute(Finding finding) {
        tasks.openAt(WriteFinding.PROCESS, Set.of(JUDGE)).stream()
                .filter(it -> it.businessKey().equals(finding.id().toString()))
                .filter(it -> tasks.changeAudience(
                        it,
                        List.of(InAppNotifications.key(OWNER, people.current().id()))))
                .forEach(it -> auditLog.reviewTaken(finding));
        return finding;
    }

    private static boolean judges(UUID writer, List<PersonView> auditors) {
        return auditors.stream().anyMatch(it -> it.id().equals(writer));
    }
}
