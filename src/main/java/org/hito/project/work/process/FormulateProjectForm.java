package org.hito.project.work.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Formulation;
import org.hito.project.register.Partner;
import org.hito.project.register.PromisedContribution;
import org.jspecify.annotations.Nullable;

/** The form data for formulating a project: deliverables, budget, contributions and partners. */
record FormulateProjectForm(
        String objective,
        List<DeliverableRow> deliverables,
        @Nullable List<PartRow> executionParts,
        BigDecimal closingAmount,
        List<ContributionRow> contributions,
        List<PartnerRow> partners,
        boolean ownersAgreed,
        boolean noMoneyToFirms,
        String planQuality,
        String fundingSecured,
        String riskControl,
        String sustainability,
        @Nullable List<RiskRow> risks,
        @Nullable List<String> evidence) {

    record DeliverableRow(String deliverable, String owner, LocalDate startsOn, LocalDate dueOn) {}

    record RiskRow(
            String risk,
            @Nullable String likelihood,
            @Nullable String impact,
            @Nullable String response) {}

    record PartRow(String part, BigDecimal amount) {}

    record ContributionRow(
            String contributor,
            ActorKind kind,
            PromisedContribution.Form form,
            BigDecimal amount,
            String description,
            @Nullable String status,
            @Nullable LocalDate decisionDue) {

        PromisedContribution contribution() {
            return new PromisedContribution(contributor, kind, form, amount, description);
        }
    }

    record PartnerRow(String name, ActorKind kind, String part) {}

    Formulation formulation() {
        List<BudgetPart> parts = new ArrayList<>();
        if (executionParts == null || executionParts.isEmpty()) {
            // An amount of zero removes the parts that have not been released.
            parts.add(BudgetPart.planned(Purpose.EXECUTION, null, BigDecimal.ZERO));
        } else {
            executionParts.forEach(it -> parts.add(BudgetPart.planned(Purpose.EXECUTION, it.part(), it.amount())));
        }
        parts.add(BudgetPart.planned(Purpose.CLOSING, null, closingAmount));
        return new Formulation(
                deliverables.stream()
                        .map(it -> Deliverable.planned(it.deliverable(), it.owner(), it.startsOn(), it.dueOn()))
                        .toList(),
                parts,
                contributions.stream()
                        .filter(it -> it.decisionDue() == null)
                        .map(ContributionRow::contribution)
                        .toList(),
                partners.stream()
                        .map(it -> new Partner(it.name(), it.kind(), it.part()))
                        .toList(),
                contributions.stream()
                        .flatMap(row -> Stream.ofNullable(row.decisionDue())
                                .map(day -> new Formulation.Application(row.contribution(), day)))
                        .toList());
    }
}
