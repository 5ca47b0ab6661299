package org.hito.identity.person;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the account that holds a mail address, so that no other account gets it. Earlier releases stored duplicates, so no
 * index enforces this.
 */
@Component
public class AccountAddresses {

    /** A closed account keeps its address, unless it is a firm's or its invitation was never accepted. */
    private static final String HOLDS = """
            (p.enabled OR p.organisation IS NULL AND (p.password_hash IS NOT NULL
              OR NOT EXISTS (SELECT 1 FROM invitation i WHERE i.person = p.id AND i.taken_up_at IS NULL)))
            """;

    private final JdbcClient jdbc;

    AccountAddresses(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The holder's name. A lock keeps a free address free until the caller's transaction ends. */
    public Optional<String> holder(@Nullable String email) {
        if (email == null) {
            return Optional.empty();
        }
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.address ' || lower(?)))")
                .param(email)
                .query(row -> {});
        return jdbc.sql("SELECT display_name FROM person p WHERE lower(email) = lower(?) AND " + HOLDS
                        + "ORDER BY created_at LIMIT 1")
                .param(email)
                .query(String.class)
                .optional();
    }

    /** The refusal does not name the holder, whom the user may not be allowed to know. */
    public void requireFree(@Nullable String email) {
        if (holder(email).isPresent()) {
            throw StateConflict.harmless("problem.address-of-another");
        }
    }

    /** Those of these lower-case addresses that an account holds. */
    public Set<String> held(Collection<String> emails) {
        return jdbc.sql("SELECT lower(email) FROM person p WHERE lower(email) = ANY (?) AND " + HOLDS)
                .param(emails.toArray(String[]::new))
                .query((row, n) -> row.getString(1))
                .set();
    }

    /** Whether closing this account freed its address, so that reopening it must claim the address again. */
    public boolean freedBy(UUID person) {
        return jdbc.sql("SELECT NOT " + HOLDS + "FROM person p WHERE id = ?")
                .param(person)
                .query(Boolean.class)
                .single();
    }
}
