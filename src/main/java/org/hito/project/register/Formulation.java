package org.hito.project.register;

import java.util.List;

/** The detailed plan that a project submits before its funding is decided. */
public record Formulation(
        List<Deliverable> deliverables,
        List<BudgetPart> parts,
        List<PromisedContribution> contributions,
        List<Partner> partners) {}
