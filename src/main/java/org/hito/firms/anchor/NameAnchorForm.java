package org.hito.firms.anchor;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What is told of an anchor firm. */
record NameAnchorForm(UUID anchor, @Nullable List<Row> pulls) {

    record Row(UUID firm, PullKind kind, @Nullable String what, @Nullable BigDecimal yearly) {}
}
