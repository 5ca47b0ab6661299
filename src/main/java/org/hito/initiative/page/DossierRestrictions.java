package org.hito.initiative.page;

import java.util.UUID;

/**
 * Decides whether an initiative's dossiers (the phase documents submitted to its council) are hidden from a council
 * member who can see the rest of it. Implemented by the module that handles conflicts of interest.
 */
public interface DossierRestrictions {

    /** Whether the current user, a member of a deciding body, may open none of the initiative's dossiers. */
    boolean areRestricted(UUID initiative);
}
