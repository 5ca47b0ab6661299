package org.hito.project.decision;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.project.assessment.GateFacts;
import org.hito.project.assessment.GateWarning;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A gate decision, for those who read its project's work.
 *
 * @param project the project's id
 * @param number its position among the project's decisions, from 1
 * @param by the decider's name, or null if a council decided
 * @param round the council's vote, if the user may open it
 * @param released in pesos
 * @param score the team's own ratings, weighted, from 0 to 100; null for a cancellation and on the short path
 * @param facts what the records said; null for a decision from before Hito stored them
 * @param beforeGate whether the project was cancelled before it had reached this gate
 * @param rework whether a return only asks to correct the stage that has just ended
 */
@Schema(name = "ListedGateDecision")
public record GateDecisionView(
        UUID project,
        String projectName,
        String reference,
        UUID initiative,
        String initiativeName,
        int number,
        Gate gate,
        GateOutcome decision,
        Instant at,
        @Nullable String by,
        @Nullable UUID round,
        String grounds,
        @Nullable LocalDate until,
        BigDecimal released,
        @Nullable Integer score,
        List<Warning> warnings,
        @Nullable GateFacts facts,
        boolean beforeGate,
        boolean rework) {

    /** A high rating that the records contradicted. */
    @Schema(name = "GateDecisionWarning")
    public record Warning(GateWarning code, String criterion, String text) {}

    /** The message key of the outcome. */
    public String label() {
        return decision.key(rework);
    }

    public String page() {
        return page(project, number);
    }

    public static String page(UUID project, int number) {
        return "/projects/" + project + "/gates/" + number;
    }
}
