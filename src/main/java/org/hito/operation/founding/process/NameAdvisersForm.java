package org.hito.operation.founding.process;

import java.util.List;
import org.hito.council.body.FirmPost;
import org.jspecify.annotations.Nullable;

/** The holders for the unfilled seats of the advisory council. */
record NameAdvisersForm(List<Row> seats) {

    /** @param firm an id, or {@link NameAdvisersHandler#LATER}; {@code holder} likewise */
    record Row(@Nullable String designed, String firm, String holder, FirmPost post) {}
}
