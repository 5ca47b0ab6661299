package org.hito.identity.person;

import java.util.UUID;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Supplies the value from which a user account's ETag is computed. It is the row's version number, so a new password changes
 * the ETag without being part of it.
 */
@Component
public class AccountVersions {

    private final JdbcClient jdbc;

    AccountVersions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Object state(UUID person) {
        return jdbc.sql("SELECT version FROM person WHERE id = ?")
                .param(person)
                .query((row, n) -> state(person, row.getInt(1)))
                .optional()
                .orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    public static Object state(UUID person, @Nullable Integer version) {
        return person + "/" + version;
    }
}
