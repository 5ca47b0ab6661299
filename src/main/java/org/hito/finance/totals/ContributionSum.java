package org.hito.finance.totals;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.util.Collection;
import org.hito.finance.contribution.Contribution;
import org.hito.organisation.register.NormalisedNumbers;

/**
 * The promised, received and spent totals of contributions in one currency. {@link Contribution#pledged} defines what counts
 * as promised.
 */
@Schema(name = "Sum")
public record ContributionSum(BigDecimal promised, BigDecimal received, BigDecimal spent) {

    static final ContributionSum ZERO = new ContributionSum(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);

    public ContributionSum {
        promised = NormalisedNumbers.number(promised);
        received = NormalisedNumbers.number(received);
        spent = NormalisedNumbers.number(spent);
    }

    static ContributionSum of(Collection<Contribution> all) {
        return all.stream()
                .map(it -> new ContributionSum(it.pledged(), it.received(), it.spent()))
                .reduce(ZERO, ContributionSum::plus);
    }

    ContributionSum plus(ContributionSum other) {
        return new ContributionSum(promised.add(other.promised), received.add(other.received), spent.add(other.spent));
    }
}
