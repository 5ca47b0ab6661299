package org.hito.creation.check.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form that justifies continuing despite the gaps that a check found. */
record JustifyGapsForm(List<Row> gaps, String grounds) {

    record Row(@Nullable String gap, String measure) {}
}
