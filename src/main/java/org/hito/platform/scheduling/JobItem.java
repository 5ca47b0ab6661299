package org.hito.platform.scheduling;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One piece of a scheduled job's work.
 *
 * @param id the record that it concerns
 * @param initiative the initiative whose lock it needs, if any
 */
public record JobItem(Object id, @Nullable UUID initiative) {

    public static JobItem ofInitiative(UUID initiative) {
        return new JobItem(initiative, initiative);
    }
}
