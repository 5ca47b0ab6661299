package org.hito.identity.web;

import java.io.Serial;
import java.io.Serializable;
import java.util.UUID;
import org.hito.platform.PersonPrincipal;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticatedPrincipal;

/**
 * The principal of a signed-in person. It holds nothing that can become stale: roles are read on every request.
 *
 * @param token the id of the API token used, or null in a session
 */
public record SignedInPerson(
        UUID personId, String username, @Nullable UUID token)
        implements PersonPrincipal, AuthenticatedPrincipal, Serializable {

    @Serial
    private static final long serialVersionUID = 1;

    @Override
    public String getName() {
        return username;
    }
}
