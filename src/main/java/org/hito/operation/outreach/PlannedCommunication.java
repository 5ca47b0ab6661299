package org.hito.operation.outreach;

import java.time.LocalDate;
import java.util.List;

/**
 * The next message that an initiative's communication plan schedules for one audience.
 *
 * @param message what this audience should know
 * @param due the date, counted from the last communication to this audience
 */
public record PlannedCommunication(
        PublicAudience audience, List<Means> means, String message, String owner, LocalDate due) {}
