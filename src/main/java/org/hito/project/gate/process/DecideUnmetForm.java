package org.hito.project.gate.process;

import java.time.LocalDate;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;

/** The form data of a gate decision when a mandatory criterion is not met. */
record DecideUnmetForm(@Nullable String findings, GateOutcome decision, @Nullable LocalDate until, String grounds)
        implements GateForm {}
