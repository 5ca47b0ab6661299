package org.hito.audit;

import java.util.Map;

/** Writes the trail. */
public interface Trail {

    /**
     * Adds an entry to the running transaction; entries are chained and written last before it commits, so none is left
     * behind by a rollback. Fails where no transaction runs.
     */
    void record(TrailEntry entry);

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
