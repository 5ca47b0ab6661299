package org.hito.identity.community;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the stored values of community settings. */
@Component
class SettingTable {

    /** @param by null if an upgrade stored the value */
    record StoredSetting(String value, @Nullable UUID by, Instant at) {}

    private final JdbcClient jdbc;

    SettingTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<StoredSetting> find(String name) {
        return jdbc.sql("SELECT value, changed_by, changed_at FROM community_setting WHERE name = ?")
                .param(name)
                .query((row, n) -> new StoredSetting(
                        row.getString(1),
                        row.getObject(2, UUID.class),
                        row.getTimestamp(3).toInstant()))
                .optional();
    }

    /** Every value by the name of its setting. */
    Map<String, String> all() {
        Map<String, String> all = new HashMap<>();
        jdbc.sql("SELECT name, value FROM community_setting").query(row -> {
            all.put(row.getString(1), row.getString(2));
        });
        return all;
    }

    void put(String name, StoredSetting storedSetting) {
        jdbc.sql("""
                        INSERT INTO community_setting (name, value, changed_by, changed_at) VALUES (?, ?, ?, ?)
                        ON CONFLICT (name) DO UPDATE SET value = excluded.value, changed_by = excluded.changed_by,
                          changed_at = excluded.changed_at
                        """)
                .params(name, storedSetting.value())
                .param(storedSetting.by())
                .param(Timestamp.from(storedSetting.at()))
                .update();
    }
}
