/** Backups: made by a command or every night, checked by restoring them, thinned out, and restored as an act on record. */
@NamedInterface("backup")
@NullMarked
package org.hito.admin.backup;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
