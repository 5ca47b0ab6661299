package org.hito.operation.continuity.process;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.operation.continuity.ExpiringBackings;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.stereotype.Component;

/**
 * Assigns the task about an expiring backing (a supporting policy, plan or government) to the initiative's director. The
 * task names the backing and is due on its last day.
 */
@Component
class ExpiringBackingTasks implements TaskScopes, TaskSubjects {

    private final ExpiringBackings expiringBackings;
    private final CommunityCalendar calendar;

    ExpiringBackingTasks(ExpiringBackings expiringBackings, CommunityCalendar calendar) {
        this.expiringBackings = expiringBackings;
        this.calendar = calendar;
    }

    @Override
    public Set<String> processes() {
        return Set.of(ExpiringBackings.PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        UUID id = UUID.fromString(businessKey);
        UUID initiative = expiringBackings.initiativeOfTask(id);
        return new TaskScope(
                initiative,
                null,
                expiringBackings
                        .backingOfTask(id)
                        .map(it -> calendar.endOf(it.ends()))
                        .orElse(null),
                Map.of("director", initiative));
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return expiringBackings
                .names(businessKeys.stream().map(UUID::fromString).collect(Collectors.toSet()))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
    }
}
