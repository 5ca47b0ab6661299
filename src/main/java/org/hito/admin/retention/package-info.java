/** How long things are kept and why, what stops their end, and the erasing of what somebody may have erased (Ley 1581 de 2012). */
@NamedInterface("retention")
@NullMarked
package org.hito.admin.retention;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
