package org.hito.operation.year.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data of the yearly rating of the eight factors that keep an initiative going, such as trust, in order. */
record ReviewFactorsForm(List<Row> factors) {

    record Row(@Nullable String factor, @Nullable String before, String rating, String evidence) {}
}
