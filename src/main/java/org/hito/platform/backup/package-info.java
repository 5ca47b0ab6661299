/**
 * Backup and restore of all of an installation's data: a snapshot of the database rows, and the signed checkpoints that
 * prove the audit log unchanged. Rows are copied with plain SQL, so a backup can move between any PostgreSQL servers.
 */
@NullMarked
package org.hito.platform.backup;

import org.jspecify.annotations.NullMarked;
