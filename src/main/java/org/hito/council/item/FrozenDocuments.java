package org.hito.council.item;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * Gives access to the read-only snapshots of documents that a module submitted to a council, for download and export. A
 * document is looked up by its URL path, {@link ItemDocument#href()}, because its hash would no longer match after
 * tampering.
 */
public interface FrozenDocuments {

    /** Whether this path belongs to the module's documents, even if the document has been removed. */
    boolean handles(String path);

    /** Returns the paths at which a document exists, without loading the texts, which may be many. */
    Set<String> there(Collection<String> paths);

    /** Returns the text as it is stored now. */
    Optional<String> text(String path);
}
