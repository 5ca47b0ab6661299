package org.hito.initiative;

import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets other modules serialise their changes to one initiative. A lock lasts until the transaction ends. */
@Component
public class InitiativeLocks {

    private final JdbcClient jdbc;

    InitiativeLocks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void lock(UUID initiative) {
        jdbc.sql("SELECT id FROM initiative WHERE id = ? FOR NO KEY UPDATE")
                .param(initiative)
                .query(UUID.class)
                .single();
    }
}
