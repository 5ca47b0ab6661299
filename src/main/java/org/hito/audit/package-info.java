/**
 * The audit log: hash-chained entries and signed checkpoints. It also compares the records of other modules with their
 * entries to detect tampering.
 */
@ApplicationModule(allowedDependencies = {"platform"})
@Tables(
        owned = {"audit_*"},
        published = {"audit_entry", "audit_stream", "audit_value"})
@NullMarked
package org.hito.audit;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
