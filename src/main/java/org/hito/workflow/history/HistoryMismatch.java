package org.hito.workflow.history;

import org.hito.audit.History.EntryRef;
import org.jspecify.annotations.Nullable;

/**
 * A value of the engine's history that differs from the audit log. A deleted or inserted row is one mismatch, with its start time
 * as the value.
 *
 * @param process id of the process instance
 * @param model key of its model
 * @param step null if the row is that of the process instance itself
 * @param field name of the value, {@link #DELETED} or {@link #INSERTED}
 * @param entry the audit entry that holds the value, or null for an inserted row
 */
public record HistoryMismatch(
        Tree tree,
        String process,
        String model,
        @Nullable Step step,
        String field,
        @Nullable String logged,
        @Nullable String stored,
        @Nullable EntryRef entry) {

    public static final String DELETED = "deleted";
    public static final String INSERTED = "inserted";

    /** The root process instance; a value is empty where neither the audit log nor the table has it. */
    public record Tree(String root, String model, String businessKey) {}

    public record Step(String id, String element) {}
}
