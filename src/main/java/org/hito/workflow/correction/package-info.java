/** A finished form taken up again: the answers that stand, the reason to change them, and what differs afterwards. */
@NamedInterface("correction")
@NullMarked
package org.hito.workflow.correction;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
