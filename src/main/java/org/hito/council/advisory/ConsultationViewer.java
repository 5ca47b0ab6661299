package org.hito.council.advisory;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * The facts that decide what the current user may do with some consultations (questions put to an advisory council),
 * loaded once for all of them.
 *
 * @param seats the seats that the user holds today
 * @param directed the initiatives that the user directs
 * @param initiatives the status of the consultations' initiatives
 */
public record ConsultationViewer(
        UUID person, Instant now, Set<UUID> seats, Set<UUID> directed, Map<UUID, InitiativeStatus> initiatives) {

    /** Requires an open consultation. A consultation is paused while its initiative is on hold. */
    Permission whileOpen(OpinionRequest request, Permission permission) {
        InitiativeStatus status = initiatives.get(request.initiative());
        Permission open = permission.unless(!request.open(), () -> new StateConflict("problem.consultation-closed"));
        return open.isGranted() && status != null ? status.workPermission() : open;
    }
}
