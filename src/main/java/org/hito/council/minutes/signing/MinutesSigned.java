package org.hito.council.minutes.signing;

import java.util.UUID;

/** Event: the chair and the secretary have both signed the minutes. */
public record MinutesSigned(UUID minutes, UUID body) {}
