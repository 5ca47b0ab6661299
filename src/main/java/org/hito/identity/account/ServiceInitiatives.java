package org.hito.identity.account;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Reads and sets the initiatives in which a service account (another system that calls the API) may read and record
 * data. Implemented by the initiative module.
 */
public interface ServiceInitiatives {

    /** How many search results the form of an account offers. */
    int OFFERED = 100;

    record ServiceInitiative(UUID id, String name) {}

    /** By account, sorted by name. An account without initiatives is left out. */
    Map<UUID, List<ServiceInitiative>> of(Collection<UUID> accounts);

    /** The first initiatives whose name or reference contains these words. */
    List<ServiceInitiative> search(String searchText, int limit);

    boolean allExist(Set<UUID> initiatives);

    /** Gives the account exactly these initiatives, and logs each change in the initiative's history. */
    void assign(UUID account, Set<UUID> initiatives);
}
