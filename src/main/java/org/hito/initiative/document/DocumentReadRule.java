package org.hito.initiative.document;

import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess.Sight;

/**
 * Lets a module restrict access to a file of an initiative that the user may see. Denies access by throwing a
 * ProblemException.
 */
public interface DocumentReadRule {

    /** The order of a rule that tells its reason. It comes before those that answer "not found", because the first refusal wins. */
    int EXPLAINED_REFUSAL = 0;

    void check(DocumentView document, Sight sight);
}
