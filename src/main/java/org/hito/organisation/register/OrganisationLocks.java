package org.hito.organisation.register;

import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets other modules serialise their changes to one organisation. A lock lasts until the transaction ends. */
@Component
public class OrganisationLocks {

    private final JdbcClient jdbc;

    OrganisationLocks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns false if the organisation does not exist or was merged into another. */
    public boolean lock(UUID organisation) {
        return jdbc.sql("SELECT id FROM organisation WHERE id = ? AND merged_into IS NULL FOR NO KEY UPDATE")
                .param(organisation)
                .query(UUID.class)
                .optional()
                .isPresent();
    }
}
