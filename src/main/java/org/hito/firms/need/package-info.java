/** The needs and bottlenecks of firms (Q35), and the initiative's answers to them. */
@NamedInterface("need")
@NullMarked
package org.hito.firms.need;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
