/** Compares the medians of participating and other firms, and rates the reliability of the comparison. */
@NamedInterface("comparison")
@NullMarked
package org.hito.results.comparison;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
