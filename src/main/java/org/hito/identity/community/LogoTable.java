package org.hito.identity.community;

import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores current and former logos, so that pages with an as-of date can show the logo of that day. */
@Component
class LogoTable {

    private final JdbcClient jdbc;

    LogoTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<byte[]> find(String name) {
        return jdbc.sql("SELECT content FROM community_logo WHERE name = ?")
                .param(name)
                .query((row, n) -> row.getBytes(1))
                .optional();
    }

    void store(String name, byte[] content) {
        jdbc.sql("INSERT INTO community_logo (name, content) VALUES (?, ?) ON CONFLICT (name) DO NOTHING")
                .params(name, content)
                .update();
    }
}
