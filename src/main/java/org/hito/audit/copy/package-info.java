/** Copies checkpoints to places where those who control this server cannot remove them. */
@NamedInterface("copy")
@NullMarked
package org.hito.audit.copy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
