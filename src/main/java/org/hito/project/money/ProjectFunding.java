package org.hito.project.money;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FormContributions;
import org.hito.finance.contribution.InKind;
import org.hito.finance.contribution.InKindMeasure;
import org.hito.finance.contribution.PledgeTerms;
import org.hito.finance.contribution.Valuation;
import org.hito.finance.ledger.Spendings;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.project.register.Formulation;
import org.hito.project.register.Project;
import org.hito.project.register.PromisedContribution;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Registers the partners, pledges and applications from a project's detailed plan in its initiative. Partners become
 * participants if the eligibility rules admit them; mere contributors do not.
 */
@Component
public class ProjectFunding {

    private static final String FORM = "formulate-project";
    public static final String CURRENCY = Spendings.CURRENCY;

    private final ParticipantRegister register;
    private final Contributions contributions;
    private final FormContributions listed;

    ProjectFunding(ParticipantRegister register, Contributions contributions, FormContributions listed) {
        this.register = register;
        this.contributions = contributions;
        this.listed = listed;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void register(Project project, List<Formulation.Application> applications) {
        UUID initiative = project.initiative();
        register.register(
                initiative,
                project.partners().stream()
                        .map(it -> OrganisationFacts.named(it.name(), it.kind()))
                        .toList());
        List<PromisedContribution> all = Stream.concat(
                        project.contributions().stream(), applications.stream().map(Formulation.Application::of))
                .toList();
        register.contributors(
                initiative,
                all.stream()
                        .map(it -> OrganisationFacts.named(it.contributor(), it.kind()))
                        .toList());
        // A name may be that of an organisation which has since been renamed or merged.
        Map<String, ParticipantRegister.Part> contributors = register.parts(
                initiative, all.stream().map(PromisedContribution::contributor).toList());
        Function<PromisedContribution, PledgeTerms> terms = it -> promise(
                it, Objects.requireNonNull(contributors.get(it.contributor())).organisation());
        // Only a gate sends a project back to its formulation, so the earlier terms held until today.
        listed.sync(
                initiative,
                project.id(),
                FORM,
                Stream.concat(
                                project.contributions().stream().map(terms),
                                applications.stream()
                                        .map(it -> terms.apply(it.of()).appliedFor(it.decisionDue())))
                        .toList(),
                FormContributions.Effect.AMENDMENT);
    }

    private static PledgeTerms promise(PromisedContribution it, UUID organisation) {
        ContributionSource source = ContributionSource.of(it.kind());
        return it.form() == PromisedContribution.Form.CASH
                ? PledgeTerms.cash(organisation, source, it.amount(), CURRENCY, null, it.description())
                : PledgeTerms.inKind(
                        organisation,
                        source,
                        InKind.SERVICES,
                        new InKindMeasure(null, null, Valuation.AGREED),
                        it.amount(),
                        CURRENCY,
                        null,
                        it.description());
    }

    /** A project needs a contribution of a firm. */
    public boolean hasFirmContribution(Project project) {
        return contributions.hasOneOfAFirm(project.id());
    }
}
