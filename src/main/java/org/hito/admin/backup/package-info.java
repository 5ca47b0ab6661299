/**
 * Backups: made from the command line or nightly, verified by a trial restore, pruned, and restored with an entry in the
 * audit log.
 */
@NamedInterface
@NullMarked
package org.hito.admin.backup;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
