package org.hito.assurance.finding.process;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.assurance.finding.TakeOverFindingReview;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Assigns the tasks of an auditor's finding: the person responsible answers it, and the auditor who wrote it reviews
 * the answer.
 */
@Component
class FindingTasks implements TaskScopes {

    private static final String PROCESS = "audit-finding";
    private static final String JUDGE = "UserTask_JudgeAnswer";
    private static final String OWNER = "owner";

    private final Findings findings;
    private final TakeOverFindingReview review;
    private final CommunityCalendar calendar;

    FindingTasks(Findings findings, TakeOverFindingReview review, CommunityCalendar calendar) {
        this.findings = findings;
        this.review = review;
        this.calendar = calendar;
    }

    @Override
    public Set<String> processes() {
        return Set.of(PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Finding it = findings.ofTask(businessKey);
        return new TaskScope(null, null, calendar.endOf(it.due()), Map.of(OWNER, it.owner()));
    }

    @Override
    public List<String> audienceOverride(String process, String businessKey, String element) {
        return element.equals(JUDGE) ? review.judges(findings.ofTask(businessKey)) : List.of();
    }

    @Bean
    static TaskSubjects findingsOfTasks(Findings findings) {
        return TaskSubjects.batched(PROCESS, findings::titles);
    }
}
