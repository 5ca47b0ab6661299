package org.hito.project.gate.process;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The form data of the decision on a project that fails a mandatory criterion at the end of a stage. */
record DecideUnmetForm(
        @Nullable String findings,
        GateOption decision,
        @Nullable LocalDate until,
        String grounds) implements GateForm {}
