package org.hito.firms.event;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data for planning meetings: pairs of firms, each with a reason. */
public record PlanMeetingsForm(@Nullable List<Row> meetings) {

    /** @param one a firm's id, as is {@code other} */
    public record Row(String one, String other, @Nullable String why) {}

    public List<Row> rows() {
        return meetings == null ? List.of() : meetings;
    }
}
