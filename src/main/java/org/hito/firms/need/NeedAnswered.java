package org.hito.firms.need;

import java.util.UUID;

/** Published when the team answers or declines a need. */
public record NeedAnswered(UUID need) {}
