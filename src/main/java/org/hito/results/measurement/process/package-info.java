/** The form handler and task scope of the process {@code indicator-measurement}. They contain no business rules. */
@NullMarked
package org.hito.results.measurement.process;

import org.jspecify.annotations.NullMarked;
