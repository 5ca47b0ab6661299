package org.hito.workflow.task;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Supplies a short text that says what a task is about, where that is more specific than its initiative or project. The
 * module that owns the task's process implements it.
 */
public interface TaskSubjects {

    Set<String> processes();

    /** Override it for the chamber's own processes, whose ids no module knows. */
    default boolean covers(String process) {
        return processes().contains(process);
    }

    /** By business key. */
    Map<String, String> subjects(Collection<String> businessKeys);

    /**
     * Returns the subjects by task id, for open and completed tasks. If a subject describes progress, override this to
     * return what applied at the task's time.
     */
    default Map<String, String> ofTasks(Collection<TaskRow> tasks) {
        Map<String, String> byKey =
                subjects(tasks.stream().map(TaskRow::businessKey).collect(Collectors.toSet()));
        return tasks.stream()
                .filter(it -> byKey.containsKey(it.businessKey()))
                .collect(Collectors.toMap(TaskRow::id, it -> byKey.get(it.businessKey())));
    }

    /** Creates a source that loads the subjects of many tasks at once, by the ids that are their business keys. */
    static TaskSubjects batched(String process, Function<Collection<UUID>, Map<UUID, String>> subjects) {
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
