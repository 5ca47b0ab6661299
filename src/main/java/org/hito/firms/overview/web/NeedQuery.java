package org.hito.firms.overview.web;

import java.util.UUID;
import org.hito.firms.need.NeedArea;
import org.hito.firms.need.NeedFilter;
import org.hito.firms.need.NeedStatus;
import org.hito.platform.Ids;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;

/** The query parameters that filter a list of needs. */
record NeedQuery(
        @Nullable String standing,
        @Nullable String area,
        @Nullable String firm) {

    /** Replaces an invalid firm id, so that nothing matches. */
    private static final UUID NOBODY = new UUID(0, 0);

    NeedFilter filter() {
        return new NeedFilter(
                EnumParser.ofNullable(NeedStatus.values(), standing),
                EnumParser.ofNullable(NeedArea.values(), area),
                firm == null || firm.isEmpty() ? null : Ids.find(firm).orElse(NOBODY));
    }
}
