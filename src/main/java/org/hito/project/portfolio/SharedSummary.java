package org.hito.project.portfolio;

import java.math.BigDecimal;
import java.util.UUID;
import org.hito.project.register.Gate;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.jspecify.annotations.Nullable;

/**
 * All that a team discloses by sharing a project. Amounts are in Colombian pesos.
 *
 * @param id the project's id
 * @param initiative the initiative's id
 * @param score the latest, from 0 to 100; null before the first gate and on the short path
 * @param scoreGate the gate of that score
 * @param pledged in cash and in kind, less write-offs
 * @param applied what is applied for and awaits its funder's decision
 * @param toFinance the budget less the pledges; zero once the project has ended
 */
public record SharedSummary(
        UUID id,
        UUID initiative,
        String name,
        String description,
        ProjectKind kind,
        ProjectStage stage,
        ProjectStatus status,
        @Nullable Integer score,
        @Nullable Gate scoreGate,
        BigDecimal budget,
        BigDecimal pledged,
        BigDecimal applied,
        BigDecimal toFinance) {}
