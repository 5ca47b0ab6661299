package org.hito.initiative.event;

import java.util.UUID;

/** Published in the transaction that closes an initiative for any reason, such as withdrawal or a rejected milestone. */
public record InitiativeClosed(UUID initiative) {}
