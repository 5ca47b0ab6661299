package org.hito.creation.gap.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form in which an initiative's team explains why a phase should go to the council although the automatic checks
 * found something missing.
 */
record JustifyGapsForm(List<Row> gaps, String grounds) {

    record Row(@Nullable String gap, String measure) {}
}
