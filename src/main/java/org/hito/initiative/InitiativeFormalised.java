package org.hito.initiative;

import java.util.UUID;

/** Published in the transaction in which the council approves milestone III, the initiative's organisation. */
public record InitiativeFormalised(UUID initiative) {}
