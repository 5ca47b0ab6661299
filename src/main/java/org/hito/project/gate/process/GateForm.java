package org.hito.project.gate.process;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The fields shared by the two forms that decide on a project at the end of a stage: {@link DecideGateForm} and
 * {@link DecideUnmetForm}.
 */
interface GateForm {

    GateOption decision();

    /** Last day of a hold. */
    @Nullable
    LocalDate until();

    String grounds();
}
