package org.hito.initiative;

import java.util.UUID;

/**
 * Hides an initiative's dossiers from a user who can see the rest of it. Implemented by the module that handles conflicts of
 * interest.
 */
public interface DossierRestrictions {

    /** Whether the current user, a member of a deciding body, may open none of the initiative's dossiers. */
    boolean areRestricted(UUID initiative);
}
