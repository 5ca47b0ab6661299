package org.hito.firms.event;

import java.util.List;
import java.util.UUID;

/** Supplies evidence that a firm event took place, such as check-ins or sales, as sentences that name the firms. */
public interface FirmEventProof {
    List<String> of(UUID firmEventId);
}
