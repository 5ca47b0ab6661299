package org.hito.audit;

import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Resolves people's names for displaying the audit log, which stores only ids. */
public interface PeopleNames {

    record Name(String username, String displayName) {}

    /** Returns names by id. Unknown ids are omitted. */
    Map<UUID, Name> names(Set<UUID> people);
}
