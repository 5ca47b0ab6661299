package org.hito.audit;

import java.util.Map;

/** Writes entries to the audit log. */
public interface AuditLog {

    /**
     * Adds an entry to the current transaction. Entries are chained and written just before the commit, so a rollback leaves
     * none behind. Fails if there is no transaction.
     */
    void record(AuditEntry entry);

    /**
     * Values that were written to one row of the engine's history. They go into a leaf, which is never erased and which every
     * proof shows, so they must be ids, model names and times only.
     *
     * @param root id of the root process instance
     * @param process id of the process instance
     * @param id identifies the row within its process instance
     */
    record EngineRow(String root, String process, String id, Map<String, String> values) {}

    /** Records the engine's history in entries that the transaction writes anyway, which costs no further statement. */
    interface EngineHistory {

        /**
         * Attaches the row to the latest entry of the running transaction, or to the next one if there is none yet. A transaction
         * without any entry gets one in the system stream.
         */
        void attach(EngineRow row);

        /** Writes the entries recorded so far without waiting for the commit. */
        void write();
    }
}
