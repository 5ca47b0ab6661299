package org.hito.history;

/**
 * Rebuilds stored lists that are derived from the audit log, such as the entries flagged for auditors. This restores
 * any rows that someone with database access has deleted.
 */
public interface AuditDerivedLists {

    /** Rebuilds the lists from the audit log and reports what was missing. */
    void rebuild();
}
