package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;

/** Supplies one feature's engagement signals about an initiative's firms, for users who may see the initiative's work. */
public interface EngagementSignalSource {

    List<EngagementSignal> of(UUID initiative);
}
