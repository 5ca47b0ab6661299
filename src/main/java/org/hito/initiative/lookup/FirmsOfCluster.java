package org.hito.initiative.lookup;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.platform.text.NameNormaliser;

/**
 * Looks up the firms that belong to an initiative's cluster, and recognises them by name. Implemented by the module
 * that stores the initiative's participants.
 */
public interface FirmsOfCluster {

    /** The firms' names in the directory, in alphabetical order. */
    List<String> names(UUID initiative);

    /** The same firms, under all their current and former names. */
    KnownFirms known(UUID initiative);

    default Predicate<String> of(UUID initiative) {
        KnownFirms known = known(initiative);
        return institution -> known.named(institution).isPresent();
    }

    /** Normalises a name by ignoring case, accents, spaces, punctuation and legal form. */
    static String normalise(String name) {
        return NameNormaliser.withoutLegalForm(name).replace(" ", "");
    }
}
