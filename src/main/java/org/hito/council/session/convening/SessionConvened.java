package org.hito.council.session.convening;

import java.util.UUID;

/** Event: a session was convened. Published in the convening transaction. */
public record SessionConvened(UUID session, UUID body) {}
