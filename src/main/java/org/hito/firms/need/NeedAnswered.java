package org.hito.firms.need;

import java.util.UUID;

/** Published when an initiative's team responds to a firm's need or declines it. */
public record NeedAnswered(UUID need) {}
