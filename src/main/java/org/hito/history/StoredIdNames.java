package org.hito.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Resolves ids found in stored values to display names: the ids of council seats, and of any record that can appear in
 * a URL.
 */
@Component
class StoredIdNames {

    private static final String ID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String NOBODY = "null";

    /** One id, or two for a seat with its holder. */
    private static final Pattern IDS = Pattern.compile(ID + "(?: (?:" + ID + "|" + NOBODY + "))?");

    private final AuditNames names;
    private final JdbcClient jdbc;

    StoredIdNames(AuditNames names, JdbcClient jdbc) {
        this.names = names;
        this.jdbc = jdbc;
    }

    Map<UUID, String> of(Set<UUID> ids) {
        Map<UUID, String> found = new HashMap<>();
        if (!ids.isEmpty()) {
            jdbc.sql("SELECT id, institution FROM council_seat_view WHERE id = ANY (:ids)")
                    .param("ids", ids.toArray(UUID[]::new))
                    .query(row -> {
                        found.put(row.getObject(1, UUID.class), row.getString(2));
                    });
            found.putAll(names.inPaths(ids));
        }
        return found;
    }

    static boolean isIds(String value) {
        return IDS.matcher(value).matches();
    }

    static String withNames(String value, Map<UUID, String> names) {
        return AuditNames.inPath(value.replace(" ", ": ").replace(NOBODY, "–"), names);
    }
}
