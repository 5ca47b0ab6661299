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
public record Sum(BigDecimal promised, BigDecimal received, BigDecimal spent) {

    static final Sum ZERO = new Sum(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);

    public Sum {
        promised = NormalisedNumbers.number(promised);
        received = NormalisedNumbers.number(received);
        spent = NormalisedNumbers.number(spent);
    }

    static Sum of(Collection<Contribution> all) {
        return all.stream()
                .map(it -> new Sum(it.pledged(), it.received(), it.spent()))
                .reduce(ZERO, Sum::plus);
    }

    Sum plus(Sum other) {
        return new Sum(promised.add(other.promised), received.add(other.received), spent.add(other.spent));
    }
}
