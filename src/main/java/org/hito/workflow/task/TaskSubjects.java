package org.hito.workflow.task;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What tasks of a process are about, where that is more than an initiative or a project; implemented beside the process. */
public interface TaskSubjects {

    Set<String> processes();

    /** Override it for the chamber's own processes, whose ids no module knows. */
    default boolean covers(String process) {
        return processes().contains(process);
    }

    /** By business key. */
    Map<String, String> subjects(Collection<String> businessKeys);

    /**
     * The same by the ids of the tasks, open ones and those that were done long ago. Whoever tells how far something has come
     * says what a task was about when it was there.
     */
    default Map<String, String> ofTasks(Collection<TaskRow> tasks) {
        Map<String, String> byKey =
                subjects(tasks.stream().map(TaskRow::businessKey).collect(Collectors.toSet()));
        return tasks.stream()
                .filter(it -> byKey.containsKey(it.businessKey()))
                .collect(Collectors.toMap(TaskRow::id, it -> byKey.get(it.businessKey())));
    }

    /** For a process of whose tasks many stand side by side: all are asked for at once, by the ids that are their business keys. */
    static TaskSubjects together(String process, Function<Collection<UUID>, Map<UUID, String>> subjects) {
        return new TaskSubjects() {
            @Override
            public Set<String> processes() {
                return Set.of(process);
            }

            @Override
            public Map<String, String> subjects(Collection<String> businessKeys) {
                return byKey(businessKeys, subjects);
            }
        };
    }

    static Map<String, String> byKey(
            Collection<String> businessKeys, Function<Collection<UUID>, Map<UUID, String>> subjects) {
        return subjects
                .apply(businessKeys.stream().distinct().map(UUID::fromString).toList())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
    }
}
