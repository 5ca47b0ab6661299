package org.hito.council.minutes.process;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.actionitem.ReportActionItem;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Assigns the task of an action item to its assignee or, if the assignee has no account, to the secretary. */
@Component
class ActionItemTasks implements TaskScopes {

    private static final String PROCESS = "agreed-task";

    private final ReportActionItem reportActionItem;
    private final CommunityCalendar calendar;

    ActionItemTasks(ReportActionItem reportActionItem, CommunityCalendar calendar) {
        this.reportActionItem = reportActionItem;
        this.calendar = calendar;
    }

    @Override
    public Set<String> processes() {
        return Set.of(PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        ActionItem task = reportActionItem.ofTask(UUID.fromString(businessKey));
        return new TaskScope(null, null, calendar.endOf(task.what().until()), Map.of("owner", task.asked()));
    }

    @Bean
    static TaskSubjects agreedOfTasks(ReportActionItem reportActionItem) {
        return TaskSubjects.batched(PROCESS, reportActionItem::texts);
    }
}
