package org.hito.firms.commitment;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data on whether organisations kept their commitments to an initiative: one row per commitment, in the order
 * in which the form lists them.
 */
public record CheckCommitmentsForm(List<Row> commitments) {

    public record Row(
            CommitmentFulfilment kept,
            @Nullable BigDecimal hours,
            @Nullable BigDecimal amount,
            @Nullable String words) {}
}
