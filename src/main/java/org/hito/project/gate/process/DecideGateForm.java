package org.hito.project.gate.process;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The form data of the decision at the end of a project stage: continue, pause, send back or cancel. */
record DecideGateForm(
        @Nullable String findings,
        GateOption decision,
        @Nullable LocalDate until,
        String grounds) implements GateForm {}
