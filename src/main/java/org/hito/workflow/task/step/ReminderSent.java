package org.hito.workflow.task.step;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published in the transaction in which a model's reminder task runs.
 *
 * @param element the reminder task
 * @param task the open task that it is about, or null if there is none
 * @param path a page that the recipients may open
 */
public record ReminderSent(
        String definition,
        String element,
        UUID initiative,
        @Nullable String task,
        Set<UUID> recipients,
        String path) {}
