package org.hito.identity;

import java.util.Set;
import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.jspecify.annotations.Nullable;

/**
 * A person, as exposed to other modules.
 *
 * @param organisation for a firm's account, the only firm whose data it can see; null for all other people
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

    /**
     * Whether the person's data were erased. Such an account stays closed, or its past actions would be attributed to
     * another person.
     */
    public boolean erased() {
        return !enabled && (username.equals(nameOfErased(id)) || organisation != null && username.equals(displayName));
    }

    /**
     * The username of an erased person. Firm accounts keep their username, which is the firm's, and use it as their display
     * name.
     */
    public static String nameOfErased(UUID id) {
        return "erased-" + id.toString().substring(0, 8);
    }
}
