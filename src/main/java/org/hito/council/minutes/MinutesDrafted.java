package org.hito.council.minutes;

import java.util.UUID;

/** Event: minutes were drafted and await the chair's approval. */
public record MinutesDrafted(UUID minutes, UUID body) {}
