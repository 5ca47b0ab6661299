package org.hito.initiative.document;

import org.hito.document.DocumentView;

/** Lets a module grant the current user access to a file, even without access to its initiative. */
public interface ReadGrant {

    boolean mayRead(DocumentView document);
}
