/**
 * Backup and restore of all of a community's data: a snapshot of the database rows and the checkpoints that prove them. Rows
 * are copied with plain SQL, so a backup can move between any PostgreSQL servers.
 */
@NullMarked
package org.hito.platform.backup;

import org.jspecify.annotations.NullMarked;
