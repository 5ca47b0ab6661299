/**
 * Backups of everything that a community has: the rows of its database as of one moment, and the checkpoints that prove them. Rows
 * are copied by SQL alone, so that any PostgreSQL gives them and any other takes them.
 */
@NullMarked
package org.hito.platform.backup;

import org.jspecify.annotations.NullMarked;
