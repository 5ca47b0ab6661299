package org.hito.identity;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;

/** Looks up users, for other modules. Service accounts are found only by id, so nobody can choose one in place of a person. */
public interface People {

    Optional<PersonView> find(UUID id);

    Optional<PersonView> findByUsername(String username);

    /** People who have the role and may sign in, by display name. */
    List<PersonView> withRole(Role role);

    /** Returns all users who may sign in, sorted by display name. Excludes firm users, who see only their own firm. */
    List<PersonView> enabled();

    /** By id; unknown ids are left out. */
    Map<UUID, PersonView> all(Collection<UUID> ids);

    /** Returns the mail recipients among these people: those who may sign in and have an address. */
    Map<UUID, Addressee> addressees(Collection<UUID> ids);

    /** Returns the current user. Throws if nobody is signed in. */
    PersonView current();

    /** Granted if the current user has the role. */
    default Permission permission(Role role) {
        return Permission.granted()
                .unless(!current().has(role), () -> new NotAllowed("problem.role-needed." + role.name()));
    }

    /** Granted if the current user is an administrator or an auditor. */
    default Permission oversight() {
        return Permission.granted().unless(!current().oversees(), () -> new NotAllowed("problem.administrators-only"));
    }

    /** The current user, who must have the role. */
    default PersonView require(Role role) {
        PersonView person = current();
        if (!person.has(role)) {
            permission(role).require();
        }
        return person;
    }
}
