package org.hito.identity;

import java.util.UUID;
import org.hito.platform.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The state behind the ETag of an account. It counts saves, so a new password changes the tag without being part of it. */
@Component
class AccountVersions {

    private final JdbcClient jdbc;

    AccountVersions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Object state(UUID person) {
        return jdbc.sql("SELECT version FROM person WHERE id = ?")
                .param(person)
                .query((row, n) -> state(person, row.getInt(1)))
                .optional()
                .orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    static Object state(UUID person, @Nullable Integer version) {
        return person + "/" + version;
    }
}
