package org.hito.audit.record;

import java.util.Optional;
import java.util.UUID;
import org.hito.platform.Ids;

/** The path template of a kind of record's page, such as {@code /initiatives/{id}/funding}. */
public final class PagePath {

    private static final String ID = "{id}";

    private final String before;
    private final String after;

    public PagePath(String path) {
        int id = path.indexOf(ID);
        this.before = path.substring(0, id);
        this.after = path.substring(id + ID.length());
    }

    /** Returns the record's id if the path matches the template. */
    public Optional<UUID> thing(String page) {
        return page.startsWith(before) && page.endsWith(after) && page.length() > before.length() + after.length()
                ? Ids.find(page.substring(before.length(), page.length() - after.length()))
                : Optional.empty();
    }

    String of(Object thing) {
        return before + thing + after;
    }
}
