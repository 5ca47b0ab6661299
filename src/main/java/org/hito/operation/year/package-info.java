/**
 * An initiative's operating years: the annual plan, its approval, progress reports and closure, and the unchangeable
 * copies of the plans and reports that councils received.
 */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
