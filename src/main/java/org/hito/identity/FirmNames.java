package org.hito.identity;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Looks up firms, so that an account can be linked to one. Implemented by the module that owns the directory of
 * organisations.
 */
public interface FirmNames {

    record Firm(UUID id, String name) {}

    /** @param typed tax id or name */
    Optional<Firm> find(String typed);

    Map<UUID, String> names(Collection<UUID> ids);
}
