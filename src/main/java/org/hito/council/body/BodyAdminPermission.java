package org.hito.council.body;

import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.stereotype.Component;

/**
 * Checks that the current user is an administrator, who alone maintains council bodies and their seats. Some changes are
 * also open to the seat's holder. It grants nothing on votes or decisions.
 */
@Component
class BodyAdminPermission {

    private final People people;

    BodyAdminPermission(People people) {
        this.people = people;
    }

    Permission permission() {
        return Permission.granted()
                .unless(
                        !people.current().has(Role.ADMINISTRATOR),
                        () -> new NotAllowed("problem.not-the-administrator"));
    }

    /** For changes that the seat's holder may make too. */
    Permission orHolderOf(Seat seat) {
        return seat.heldBy(people.current().id()) ? Permission.granted() : permission();
    }
}
