package org.hito.audit.record;

import java.util.List;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;

/**
 * Logs rows that an earlier release or a migration stored without an audit entry, so that they can be compared from then on. It runs
 * once, at the first start that finds no entry with its name. Declare it with {@link RecordType#with}.
 *
 * @param name unique and permanent
 * @param entries is called in a transaction, before any page is served
 */
public record Baseline(String name, Supplier<List<AuditEntry>> entries) implements Aspect {}
