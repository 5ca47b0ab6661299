package org.hito.workflow.task;

import java.time.Instant;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row in Hito's own copy of the engine's user tasks.
 *
 * @param workingDays the task's own term, or null if it follows the due date of its process
 * @param partOf see {@link TaskScopes#partOf}
 * @param nameKey see {@link TaskScopes#nameKey}
 */
public record TaskRow(
        String id,
        String process,
        String processDefinition,
        String processInstance,
        String businessKey,
        String element,
        String form,
        @Nullable UUID initiative,
        @Nullable UUID project,
        @Nullable UUID seat,
        @Nullable UUID assignee,
        Instant created,
        @Nullable Instant due,
        State state,
        boolean held,
        @Nullable Instant doneAt,
        @Nullable UUID doneBy,
        Routing routing,
        @Nullable Integer workingDays,
        String partOf,
        @Nullable String nameKey) {

    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    public enum State {
        OPEN,
        DONE,
        CANCELLED
    }

    /** How the task's holders were chosen. */
    public enum Routing {
        /** By the roles that the process's module supplies. */
        STANDARD,
        /** By the chamber's own choice of roles, groups or a person. */
        CUSTOM,
        /** The director has the task, because nobody whom the model names is available. */
        FALLBACK
    }

    /** Whether the task belongs to the creation phases, whose processes have their initiative as their business key. */
    public boolean createsInitiative() {
        return initiative != null && businessKey.equals(initiative.toString());
    }

    public TaskFacts facts() {
        return new TaskFacts(id, process, businessKey, kebab(), form, initiative, seat);
    }

    /** {@code UserTask_RecordCommitments} as {@code record-commitments}. */
    public String kebab() {
        return kebab(element);
    }

    public static String kebab(String element) {
        String name = element.substring(element.indexOf('_') + 1);
        return BETWEEN_WORDS.matcher(name).replaceAll("-").toLowerCase(java.util.Locale.ROOT);
    }
}
