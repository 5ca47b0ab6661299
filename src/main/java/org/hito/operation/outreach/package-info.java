/** An initiative's communications: their audiences, channels and reach, and those that its communication plan calls for next. */
@NamedInterface("outreach")
@NullMarked
package org.hito.operation.outreach;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
