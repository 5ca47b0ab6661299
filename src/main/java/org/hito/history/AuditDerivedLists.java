package org.hito.history;

/**
 * Lists that are derived from the audit log and then stored. A database owner could delete rows from them, so they can be
 * rebuilt.
 */
public interface AuditDerivedLists {

    /** Rebuilds the lists from the audit log and reports what was missing. */
    void rebuild();
}
