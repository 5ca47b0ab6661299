/** Operating years: their plans, approval, reports and closure, and the frozen documents that bodies received. */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
