package org.hito.firms.commitment;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What became of commitments, in the order in which they were asked about. */
public record CheckCommitmentsForm(List<Row> commitments) {

    public record Row(Kept kept, @Nullable BigDecimal hours, @Nullable BigDecimal amount, @Nullable String words) {}
}
