/** Sends checkpoints to where nobody who holds this server can take them back. */
@NamedInterface("copy")
@NullMarked
package org.hito.audit.copy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
