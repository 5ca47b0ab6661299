package org.hito.platform;

import java.util.UUID;

/** An authenticated principal that exposes its person's id. */
public interface PersonPrincipal {
    UUID personId();
}
