package org.hito.initiative.document;

import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess.Sight;

/** A module's say in who reads a file of an initiative that they see; refuses by a problem. */
public interface DocumentReadRule {

    void check(DocumentView document, Sight sight);
}
