/** Rates indicators against their targets with a decision table, and presents the result as text and as a chart. */
@NamedInterface("reading")
@NullMarked
package org.hito.results.reading;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
