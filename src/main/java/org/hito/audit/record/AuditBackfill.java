package org.hito.audit.record;

import java.util.List;
import org.hito.audit.AuditEntry;

/**
 * Lets a module backfill the audit log with entries for data that it stored before such changes were audited. They are
 * written to the audit log once, because anyone with database access could extend a separate list of unlogged facts.
 */
public interface AuditBackfill {

    List<AuditEntry> entries();
}
