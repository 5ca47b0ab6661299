package org.hito.initiative.document;

import java.util.UUID;
import java.util.stream.Stream;
import org.hito.document.DocumentView;

/** Lets a module grant the current user access to a file, even without access to its initiative. */
public interface ReadGrant {

    boolean mayRead(DocumentView document);

    /** The initiatives in which it may grant the current user a file that no {@link FileNamingTexts} names, or that the user does not see. */
    default Stream<UUID> otherInitiatives() {
        return Stream.empty();
    }
}
