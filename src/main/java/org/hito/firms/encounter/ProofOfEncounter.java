package org.hito.firms.encounter;

import java.util.List;
import java.util.UUID;

/** What shows that an encounter took place, as sentences that name the firms. */
public interface ProofOfEncounter {
    List<String> of(UUID encounter);
}
