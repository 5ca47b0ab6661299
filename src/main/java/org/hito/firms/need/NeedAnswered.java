package org.hito.firms.need;

import java.util.UUID;

/** The team has said what answers a need, or that nothing does. */
public record NeedAnswered(UUID need) {}
