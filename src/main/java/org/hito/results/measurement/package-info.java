/** Measurements: the dated values of indicators, with their sources. */
@NamedInterface("measurement")
@NullMarked
package org.hito.results.measurement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
