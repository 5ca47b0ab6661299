package org.hito.project.portfolio;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.project.register.Gate;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary.Money;
import org.jspecify.annotations.Nullable;

/**
 * A project in a list. Amounts are in Colombian pesos. A user who reads only what was submitted to a council gets no funding
 * figures and no score.
 *
 * @param initiative the initiative's id
 * @param macro whether the promoter council decides on it at G2
 * @param path the short path has only the gates G2 and G4
 * @param shared whether its summary is shown to the council and in the cluster's document
 * @param pledged in cash and in kind, less write-offs
 * @param applied what is applied for and awaits its funder's decision
 * @param toFinance the budget less the pledges; zero once the project has ended
 * @param score the latest, from 0 to 100; null before the first gate and on the short path
 * @param scoreGate the gate of that score
 */
@Schema(name = "ProjectSummary")
public record ListedProject(
        UUID id,
        String reference,
        String name,
        UUID initiative,
        String initiativeName,
        ProjectKind kind,
        ProjectStage stage,
        Gate gate,
        ProjectStatus status,
        Money budget,
        boolean macro,
        @Nullable LocalDate heldUntil,
        Instant proposedAt,
        @Schema(allowableValues = {"FULL", "SHORT"}) String path,
        boolean shared,
        @Nullable BigDecimal pledged,
        @Nullable BigDecimal applied,
        @Nullable BigDecimal toFinance,
        @Nullable Integer score,
        @Nullable Gate scoreGate) {

    static ListedProject of(PortfolioRow row, boolean macro) {
        PortfolioRow.Details details = Objects.requireNonNull(row.details());
        PortfolioRow.Funding funding = row.funding();
        return new ListedProject(
                row.id(),
                details.reference(),
                row.name(),
                row.initiative(),
                row.initiativeName(),
                row.kind(),
                row.stage(),
                details.gate(),
                row.status(),
                row.money(),
                macro,
                details.heldUntil(),
                details.proposedAt(),
                details.path(),
                row.shared(),
                funding == null ? null : funding.pledged(),
                funding == null ? null : funding.applied(),
                funding == null ? null : funding.toFinance(),
                row.score(),
                row.scoreGate());
    }
}
