package org.hito.command;

import java.util.UUID;
import org.hito.platform.Ids;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Serialises the writers that check a record's version. It also works for a record that has no row to lock yet. */
@Component
public class EditLock {

    private final JdbcClient jdbc;

    EditLock(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Locks until the transaction ends. Call it before taking other locks. Targets without an id share one lock. */
    public void acquire(Target target) {
        String id = target.text("id");
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended('edit:' || ?, 0))::text")
                .param(Ids.find(id).map(UUID::toString).orElse(""))
                .query(String.class)
                .optional();
    }
}
