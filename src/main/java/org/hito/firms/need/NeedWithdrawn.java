package org.hito.firms.need;

import java.util.UUID;

/** A need is about to be annulled, or assigned to another firm. Its present firm must no longer be asked about it. */
public record NeedWithdrawn(UUID need) {}
