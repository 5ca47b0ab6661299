package org.hito.firms.need;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Filters the needs of an initiative. Null components do not filter. */
public record NeedFilter(
        @Nullable NeedStatus standing,
        @Nullable NeedArea area,
        @Nullable UUID firm) {}
