package org.hito.operation.goal;

import java.util.UUID;

/**
 * A plan action, project or indicator that can be linked to regional goals.
 *
 * @param counts false for a cancelled project and for an action of a closed year
 */
public record GoalSubject(UUID id, WorkKind kind, UUID initiative, String title, String path, boolean counts) {}
