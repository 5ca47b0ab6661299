package org.hito.council.advisory;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/**
 * What the acting person is to some consultations, read once for all of them.
 *
 * @param seats that the person holds today
 * @param directed initiatives that the person directs
 * @param initiatives where those of the consultations stand
 */
public record OpinionStanding(
        UUID person, Instant now, Set<UUID> seats, Set<UUID> directed, Map<UUID, InitiativeStatus> initiatives) {

    /** While opinions are taken; they rest while the initiative is on hold. */
    Permission whileOpen(OpinionRequest request, Permission permission) {
        InitiativeStatus status = initiatives.get(request.initiative());
        Permission open = permission.unless(!request.open(), () -> new StateMoved("problem.consultation-closed"));
        return open.isGranted() && status != null ? status.work() : open;
    }
}
