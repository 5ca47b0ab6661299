package org.hito.initiative.document;

import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess.Sight;

/**
 * Lets a module restrict access to a file of an initiative that the user may see. Denies access by throwing a
 * ProblemException.
 */
public interface DocumentReadRule {

    void check(DocumentView document, Sight sight);
}
