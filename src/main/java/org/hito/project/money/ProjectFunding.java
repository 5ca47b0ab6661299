package org.hito.project.money;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.InKind;
import org.hito.finance.contribution.InKindMeasure;
import org.hito.finance.contribution.PledgeTerms;
import org.hito.finance.contribution.Valuation;
import org.hito.finance.ledger.Spendings;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.project.register.Project;
import org.hito.project.register.PromisedContribution;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Registers the partners and pledged contributions from a project's detailed plan in its initiative. Partners become
 * participants if the eligibility rules admit them; mere contributors do not.
 */
@Component
public class ProjectFunding {

    private static final String FORM = "formulate-project";
    public static final String CURRENCY = Spendings.CURRENCY;

    private final ParticipantRegister register;
    private final Contributions contributions;

    ProjectFunding(ParticipantRegister register, Contributions contributions) {
        this.register = register;
        this.contributions = contributions;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void register(Project project) {
        UUID initiative = project.initiative();
        register.register(
                initiative,
                project.partners().stream()
                        .map(it -> OrganisationFacts.named(it.name(), it.kind()))
                        .toList());
        register.contributors(
                initiative,
                project.contributions().stream()
                        .map(it -> OrganisationFacts.named(it.contributor(), it.kind()))
                        .toList());
        // A name may be that of an organisation which has since been renamed or merged.
        Map<String, ParticipantRegister.Part> contributors = register.parts(
                initiative,
                project.contributions().stream()
                        .map(PromisedContribution::contributor)
                        .toList());
        contributions.syncWithForm(
                initiative,
                project.id(),
                FORM,
                project.contributions().stream()
                        .map(it -> promise(
                                it,
                                Objects.requireNonNull(contributors.get(it.contributor()))
                                        .organisation()))
                        .toList());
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
