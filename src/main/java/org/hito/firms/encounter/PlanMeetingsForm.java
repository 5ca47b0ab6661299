package org.hito.firms.encounter;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who should meet whom, and why. */
public record PlanMeetingsForm(@Nullable List<Row> meetings) {

    /** @param one and other firms by id */
    public record Row(String one, String other, @Nullable String why) {}

    public List<Row> rows() {
        return meetings == null ? List.of() : meetings;
    }
}
