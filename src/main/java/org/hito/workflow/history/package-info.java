/** Records the engine's process history in the audit log, and compares the history tables with that record. */
@NamedInterface("history")
@NullMarked
package org.hito.workflow.history;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
