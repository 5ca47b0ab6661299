package org.hito.dashboard.status;

import java.util.UUID;
import org.hito.operation.goal.WorkKind;

/**
 * The status of one plan action, project or indicator.
 *
 * @param level the worst of its alerts, which is the same for every reader
 * @param state in words, such as "Overdue"
 * @param achieved whether the action is done, the project completed or the indicator on target
 */
public record RecordStatus(
        UUID id,
        WorkKind kind,
        String title,
        String url,
        UUID initiative,
        String initiativeName,
        Level level,
        String state,
        boolean achieved) {}
