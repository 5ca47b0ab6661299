package org.hito.project.gate.process;

import java.time.LocalDate;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;

/** The fields that both gate decision forms share. */
interface GateForm {

    GateOutcome decision();

    /** Last day of a hold. */
    @Nullable
    LocalDate until();

    String grounds();
}
