package org.hito.operation.year.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ratings of the eight factors that sustain an initiative (Q15), in order. */
record ReviewFactorsForm(List<Row> factors) {

    record Row(@Nullable String factor, @Nullable String before, String rating, String evidence) {}
}
