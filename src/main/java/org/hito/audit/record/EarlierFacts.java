package org.hito.audit.record;

import java.util.List;
import org.hito.audit.AuditEntry;

/**
 * Supplies audit entries for facts that a module's tables held before such events were logged. They are written to the audit
 * log once, because anyone with database access could extend a separate list of unlogged facts.
 */
public interface EarlierFacts {

    List<AuditEntry> entries();
}
