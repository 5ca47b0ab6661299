/** Records the needs and bottlenecks of firms, and how the initiative responds to them. */
@NamedInterface("need")
@NullMarked
package org.hito.firms.need;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
