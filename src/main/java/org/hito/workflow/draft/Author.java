package org.hito.workflow.draft;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who wrote a value. One person's two tabs are two authors.
 *
 * @param page identifies the open page; empty if the value did not come from one
 * @param revision grows with each change on that page
 */
record Author(@Nullable UUID person, String page, long revision) {

    static final Author UNKNOWN = new Author(null, "", 0);

    private static final String FILE = "file/";

    /** An uploaded file writes like a page. No page's id has a slash. */
    static String pageOfFile(UUID upload, String name) {
        return FILE + upload + "/" + name;
    }

    /** The name of the file that its person uploaded, or null if the value was typed. */
    @Nullable
    String file() {
        return page.startsWith(FILE) ? page.split("/", 3)[2] : null;
    }

    /** Whether the other author knows this one's value, because it was typed on the same page, and no later. */
    boolean isKnownTo(Author other) {
        return isOnPageOf(other) && revision <= other.revision;
    }

    boolean isOnPageOf(Author other) {
        return !page.isEmpty() && page.equals(other.page);
    }

    /** The author of a value that Hito put together, and that no page holds yet. */
    Author withoutPage() {
        return new Author(person, "", 0);
    }
}
