package org.hito.project.gate.process;

import java.time.LocalDate;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;

/** The form data of a decision at a gate. */
record DecideGateForm(@Nullable String findings, GateOutcome decision, @Nullable LocalDate until, String grounds)
        implements GateForm {}
