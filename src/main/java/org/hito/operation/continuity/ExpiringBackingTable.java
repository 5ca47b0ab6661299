package org.hito.operation.continuity;

import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which expiring backings (supporting policies, plans and governments) have an open task to prepare for their end. */
@Component
class ExpiringBackingTable {

    record ExpiringBacking(UUID backing, UUID initiative) {}

    private static final Rows<ExpiringBacking> ROW = Rows.of(ExpiringBacking.class);

    private final JdbcClient jdbc;

    ExpiringBackingTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<ExpiringBacking> all() {
        return jdbc.sql("SELECT * FROM operation_coming_end ORDER BY backing")
                .query(ROW)
                .list();
    }

    UUID initiative(UUID backing) {
        return jdbc.sql("SELECT initiative FROM operation_coming_end WHERE backing = ?")
                .param(backing)
                .query(UUID.class)
                .single();
    }

    /** Returns false if it already has a task. */
    boolean add(Backing it) {
        return jdbc.sql("INSERT INTO operation_coming_end (backing, initiative) VALUES (?, ?) ON CONFLICT DO NOTHING")
                        .params(it.id(), it.initiative())
                        .update()
                == 1;
    }

    /** Returns false if it has no task. */
    boolean remove(UUID backing) {
        return jdbc.sql("DELETE FROM operation_coming_end WHERE backing = ?")
                        .param(backing)
                        .update()
                == 1;
    }
}
