package org.hito.organisation.register;

import java.util.UUID;
import org.hito.platform.lock.InitiativeLocks;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets other modules serialise their changes to one organisation. A lock lasts until the transaction ends. */
@Component
public class OrganisationLocks {

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    OrganisationLocks(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Returns false if the organisation does not exist or was merged into another. */
    public boolean lock(UUID organisation) {
        return jdbc.sql("SELECT id FROM organisation WHERE id = ? AND merged_into IS NULL FOR NO KEY UPDATE")
                .param(organisation)
                .query(UUID.class)
                .optional()
                .isPresent();
    }

    /** Locks every initiative in which one of the organisations takes part, has taken part or was proposed. */
    public void lockInitiatives(UUID... organisations) {
        locks.lockAll(() -> jdbc.sql("""
                        SELECT initiative FROM actor WHERE organisation = ANY (:ids)
                        UNION SELECT initiative FROM enrolment WHERE organisation = ANY (:ids)
                        """)
                .param("ids", organisations)
                .query((row, n) -> row.getObject(1, UUID.class))
                .list());
    }
}
