package org.hito.operation.founding;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's progress in setting up its advisory council, director and working groups.
 *
 * @param things empty until its council has approved the design
 */
public record FoundingView(UUID initiative, List<FoundingItem> things) {

    /**
     * @param told the status text, in the reader's language
     * @param details the names of people or groups
     * @param task the reader's open task, or null
     * @param may {@code take-up} if the reader may reopen the task
     */
    @Schema(name = "Thing")
    public record FoundingItem(
            Founded thing,
            boolean founded,
            String told,
            List<String> details,
            @Nullable String task,
            List<String> may) {

        public boolean may(String act) {
            return AsOfTime.read() == null && may.contains(act);
        }
    }
}
