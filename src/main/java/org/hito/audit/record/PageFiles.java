package org.hito.audit.record;

import org.jspecify.annotations.Nullable;

/**
 * Declares, as SQL queries, which uploaded files a page lists. The page then warns if one was tampered with, and the
 * alarm about that file links to the page. In all queries, "files" is any text or array that contains ids of documents.
 *
 * @param path the page, or null if this only says where alarms link to
 * @param onPage selects the files of the page
 * @param initiative selects the page's initiative; null if the record type at the path's first segment gives it
 * @param places selects for the initiative {@code :id} a rank (the lowest wins), the address of a page and its files;
 *     or null
 */
public record PageFiles(
        @Nullable String path,
        @Nullable String onPage,
        @Nullable String initiative,
        @Nullable String places) implements Aspect {

    /** What files are called in comparisons and differences. */
    public static final String KIND = "file";

    /**
     * The usual case, which serves both directions.
     *
     * @param query selects the {@code id} in the path, the {@code initiative} and the {@code files}
     */
    public static PageFiles of(String path, String query) {
        return new PageFiles(
                path,
                "SELECT files FROM (%s) it WHERE it.id = CAST(:id AS uuid)".formatted(query),
                null,
                "SELECT 1, replace('%s', '{id}', it.id::text), files FROM (%s) it WHERE it.initiative = :id"
                        .formatted(path, query));
    }

    /**
     * A page that warns of its files, but to which no alarm links.
     *
     * @param query its parameters are texts: the variables of the path, or else request parameters (empty if absent)
     */
    public static PageFiles onPage(String path, String query) {
        return new PageFiles(path, query, null, null);
    }

    /** Pages to which alarms link. */
    public static PageFiles places(String query) {
        return new PageFiles(null, null, null, query);
    }

    public PageFiles ofInitiative(String query) {
        return new PageFiles(path, onPage, query, places);
    }
}
