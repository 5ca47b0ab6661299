package org.hito.firms.commitment;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of commitments, in the order in which the task lists them. */
public record CheckCommitmentsForm(List<Row> commitments) {

    public record Row(
            CommitmentFulfilment kept,
            @Nullable BigDecimal hours,
            @Nullable BigDecimal amount,
            @Nullable String words) {}
}
