package org.hito.project.register;

import java.time.LocalDate;
import java.util.List;

/** The detailed plan that a project submits before its funding is decided. */
public record Formulation(
        List<Deliverable> deliverables,
        List<BudgetPart> parts,
        List<PromisedContribution> contributions,
        List<Partner> partners,
        List<Application> applications) {

    /** A contribution that is only applied for, with the day on which its funder decides. */
    public record Application(PromisedContribution of, LocalDate decisionDue) {}
}
