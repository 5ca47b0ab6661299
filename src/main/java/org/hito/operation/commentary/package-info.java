/** The director's comments for the management report. */
@NamedInterface("commentary")
@NullMarked
package org.hito.operation.commentary;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
