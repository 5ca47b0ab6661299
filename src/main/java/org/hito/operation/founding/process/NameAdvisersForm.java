package org.hito.operation.founding.process;

import java.util.List;
import org.hito.council.body.FirmPost;
import org.jspecify.annotations.Nullable;

/** The task form that names the firms and people for the unfilled seats of an initiative's advisory council. */
record NameAdvisersForm(List<Row> seats) {

    /** @param firm an id, or {@link NameAdvisersHandler#LATER}; {@code holder} likewise */
    record Row(
            @Nullable String designed,
            String firm,
            String holder,
            @Nullable FirmPost post) {}
}
