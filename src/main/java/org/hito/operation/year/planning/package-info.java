/** Drafts an annual plan, plans the next year ahead, and stores imported plans. */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year.planning;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
