/** Indicators with their baselines and dated targets. Each baseline starts a series. */
@NamedInterface("indicator")
@NullMarked
package org.hito.results.indicator;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
