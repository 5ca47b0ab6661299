package org.hito.identity.signin;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the ways to sign in with an external identity provider. There are none if no provider is configured. */
public interface ExternalSignIns {

    /**
     * @param name the provider's display name
     * @param path the path that redirects to the provider and back
     */
    record ProviderLink(String name, String path) {}

    /** @param to the Hito page to open afterwards */
    List<ProviderLink> offered(String to);

    /** Returns the link that signs the user out at the provider too; empty for an unknown provider. */
    Optional<ProviderLink> signOutLink(@Nullable String provider);
}
