package org.hito.project.decision;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@link GateRegister}.
 *
 * @param facts a {@link org.hito.project.assessment.GateFacts} as JSON
 * @param finding an {@link org.hito.project.assessment.Assessment} as JSON
 */
record GateRow(
        UUID project,
        String name,
        String reference,
        UUID initiative,
        String initiativeName,
        int number,
        Gate gate,
        GateOutcome outcome,
        Instant at,
        @Nullable UUID decidedBy,
        @Nullable String decider,
        @Nullable UUID item,
        @Nullable UUID round,
        String grounds,
        @Nullable LocalDate heldUntil,
        BigDecimal released,
        @Nullable List<String> warnings,
        @Nullable String facts,
        @Nullable String finding,
        boolean beforeGate,
        boolean rework) {}
