package org.hito.audit.record;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Declares which other records a page displays, for example in a list, so that the page can warn if one differs from the
 * audit log. Declarations for the same page are combined into one query.
 *
 * @param kinds names of the comparisons whose differences the page warns of
 */
public record PageContent(Mode mode, String path, @Nullable String query, Set<String> kinds) implements Aspect {

    public enum Mode {
        INITIATIVE,
        COMPARED,
        KNOWN,
        LIST
    }

    /** The page shows all such records of the initiative {@code {id}}. They are compared when an auditor opens it. */
    public static PageContent initiative(String path, String... kinds) {
        return new PageContent(Mode.INITIATIVE, path, null, Set.of(kinds));
    }

    /**
     * The page shows some records, which are compared when an auditor opens it.
     *
     * @param query selects for {@code :id} the name of an audit stream, and the page or an id of each record
     */
    public static PageContent compared(String path, String query, String... kinds) {
        return new PageContent(Mode.COMPARED, path, query, Set.of(kinds));
    }

    /** The page also shows the records that name an id which its {@link #compared} queries select. */
    public static PageContent attached(String path, String... kinds) {
        return new PageContent(Mode.COMPARED, path, null, Set.of(kinds));
    }

    /**
     * The page shows too many records to compare them, and warns of the differences that are already known.
     *
     * @param query selects for {@code :id} the page of each record; it runs only if such a difference is known
     */
    public static PageContent known(String path, String query, String... kinds) {
        return new PageContent(Mode.KNOWN, path, query, Set.of(kinds));
    }

    /** The page lists all such records. Only auditors are warned, because other users see just a part of the list. */
    public static PageContent list(String path, String... kinds) {
        return new PageContent(Mode.LIST, path, null, Set.of(kinds));
    }
}
