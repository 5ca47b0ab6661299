package org.hito.identity;

import java.util.Set;
import java.util.UUID;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * A person as other modules see it.
 *
 * @param organisation the firm of which the person sees what is its own, and nothing else; null for everybody who works here
 * @param service whether this is the account of another system
 */
public record PersonView(
        UUID id,
        String username,
        String displayName,
        Set<Role> roles,
        boolean enabled,
        @Nullable UUID organisation,
        boolean service) {

    public boolean has(Role role) {
        return roles.contains(role);
    }

    /** Whether the person is an administrator or an auditor. They oversee Hito, and never vote. */
    public boolean oversees() {
        return has(Role.ADMINISTRATOR) || has(Role.AUDITOR);
    }

    /** Denied for a service account. */
    public Permission human() {
        return Permission.granted().unless(service, () -> new NotAllowed("problem.service-account-is-no-person"));
    }

    /** Whether the data were erased: then the account is closed for good, or what the person did would be told of somebody else. */
    public boolean erased() {
        return !enabled && (username.equals(nameOfErased(id)) || organisation != null && username.equals(displayName));
    }

    /** Stands in the place of the username. People of firms keep theirs, which is that of the firm, and are called by it. */
    static String nameOfErased(UUID id) {
        return "erased-" + id.toString().substring(0, 8);
    }
}
