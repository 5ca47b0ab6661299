/** External tasks: steps of a chamber's model that a worker outside Hito performs. */
@NamedInterface("external")
@NullMarked
package org.hito.workflow.external;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
