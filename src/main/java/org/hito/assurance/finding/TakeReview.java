package org.hito.assurance.finding;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.finding.Finding.Status;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.Notices;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Another auditor judges the answer where whoever wrote the finding cannot any more. */
@Component
public class TakeReview {

    private static final String OWNER = "owner";
    private static final String JUDGE = "UserTask_JudgeAnswer";

    private final Findings findings;
    private final FindingTrail trail;
    private final InboxTasks tasks;
    private final People people;

    TakeReview(Findings findings, FindingTrail trail, InboxTasks tasks, People people) {
        this.findings = findings;
        this.trail = trail;
        this.tasks = tasks;
        this.people = people;
    }

    /** Whom an answer goes to: who wrote the finding or, once that person is no auditor any more, all who are. */
    public List<String> judges(Finding finding) {
        List<PersonView> auditors = people.having(Role.AUDITOR);
        return auditors.isEmpty() || judges(finding.writer(), auditors)
                ? List.of(Notices.key(OWNER, finding.writer()))
                : auditors.stream().map(it -> Notices.key(OWNER, it.id())).toList();
    }

    public Permission permission(Finding finding) {
        return Permission.granted()
                .unless(
                        !people.current().has(Role.AUDITOR),
                        () -> new NotAllowed("problem.role-needed." + Role.AUDITOR.name()))
                .unless(finding.status() != Status.ANSWERED, () -> new StateMoved("problem.finding-unanswered"))
                .unless(
                        judges(finding.writer(), people.having(Role.AUDITOR)),
                        () -> new StateMoved("problem.finding-reviewed-by-writer"));
    }

    @Transactional
    public Finding execute(UUID id) {
        Finding finding = findings.get(id);
        permission(finding).require();
        tasks.openAt(WriteFinding.PROCESS, Set.of(JUDGE)).stream()
                .filter(it -> it.businessKey().equals(id.toString()))
                .filter(it -> tasks.address(
                        it, List.of(Notices.key(OWNER, people.current().id()))))
                .forEach(it -> trail.reviewTaken(finding));
        return finding;
    }

    private static boolean judges(UUID writer, List<PersonView> auditors) {
        return auditors.stream().anyMatch(it -> it.id().equals(writer));
    }
}
