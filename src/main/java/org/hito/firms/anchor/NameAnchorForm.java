package org.hito.firms.anchor;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The form data for recording an anchor firm and its linked firms. */
record NameAnchorForm(UUID anchor, @Nullable List<Row> pulls) {

    record Row(
            UUID firm,
            PullKind kind,
            @Nullable String what,
            @Nullable BigDecimal yearly) {}
}
