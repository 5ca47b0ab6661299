package org.hito.identity;

import java.util.UUID;

/** A mail recipient. The address is only for sending: it appears neither in logs nor on other users' pages. */
public record Addressee(UUID id, String displayName, String email) {}
