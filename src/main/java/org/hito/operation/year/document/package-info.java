/** The unchangeable copies of the plans and reports that councils received, and their summaries. */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year.document;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
