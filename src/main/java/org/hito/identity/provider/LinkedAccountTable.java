package org.hito.identity.provider;

import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.Role;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to people's linked external accounts and the roles that came with them. */
@Component
class LinkedAccountTable {

    private static final Rows<LinkedAccount> JOINED = Rows.of(LinkedAccount.class);

    private final JdbcClient jdbc;
    private final Clock clock;

    LinkedAccountTable(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** @param label the text by which the person recognises the account */
    record LinkedAccount(
            UUID id,
            UUID person,
            String provider,
            String label,
            Instant joinedAt,
            @Nullable Instant lastAt) {}

    /** Takes a lock, so that concurrent sign-ins with the same account run one after the other. */
    Optional<LinkedAccount> of(VerifiedAccount account) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.account ' || :issuer || ' ' || :subject))")
                .param("issuer", account.issuer())
                .param("subject", account.subject())
                .query((row, n) -> n)
                .list();
        return jdbc.sql("SELECT * FROM person_account WHERE issuer = :issuer AND subject = :subject")
                .param("issuer", account.issuer())
                .param("subject", account.subject())
                .query(JOINED)
                .optional();
    }

    List<LinkedAccount> of(UUID person) {
        return jdbc.sql("SELECT * FROM person_account WHERE person = :person ORDER BY joined_at, id")
                .param("person", person)
                .query(JOINED)
                .list();
    }

    UUID add(UUID person, VerifiedAccount account) {
        UUID id = UUID.randomUUID();
        jdbc.sql("""
                        INSERT INTO person_account (id, person, provider, issuer, subject, label, joined_at)
                        VALUES (:id, :person, :provider, :issuer, :subject, :label, :now)
                        """)
                .param("id", id)
                .param("person", person)
                .param("provider", account.provider())
                .param("issuer", account.issuer())
                .param("subject", account.subject())
                .param("label", account.label())
                .param("now", now())
                .update();
        return id;
    }

    void remove(UUID id) {
        jdbc.sql("DELETE FROM person_account WHERE id = :id").param("id", id).update();
    }

    void recordUse(UUID id, VerifiedAccount account, boolean groupOverage) {
        jdbc.sql("UPDATE person_account SET last_at = :now, label = :label, group_overage = :overage WHERE id = :id")
                .param("overage", groupOverage)
                .param("now", now())
                .param("label", account.label())
                .param("id", id)
                .update();
    }

    /** Names of the enabled people whose latest sign-in with this provider came without their groups. */
    List<String> withGroupOverage(String provider) {
        return jdbc.sql("""
                        SELECT p.display_name FROM person_account a JOIN person p ON p.id = a.person
                        WHERE a.group_overage AND a.provider = :provider AND p.enabled ORDER BY p.display_name
                        """)
                .param("provider", provider)
                .query((row, n) -> row.getString("display_name"))
                .list();
    }

    /** The roles granted through this account, each with the rule that granted it. */
    Map<Role, String> roles(UUID id) {
        Map<Role, String> roles = new EnumMap<>(Role.class);
        jdbc.sql("SELECT role, rule FROM person_account_role WHERE account = :id")
                .param("id", id)
                .query((row, n) -> roles.put(Role.valueOf(row.getString("role")), row.getString("rule")))
                .list();
        return roles;
    }

    void storeRoles(UUID id, Map<Role, String> roles) {
        jdbc.sql("DELETE FROM person_account_role WHERE account = :id")
                .param("id", id)
                .update();
        roles.forEach((role, rule) -> jdbc.sql(
                        "INSERT INTO person_account_role (account, role, rule) VALUES (:id, :role, :rule)")
                .param("id", id)
                .param("role", role.name())
                .param("rule", rule)
                .update());
    }

    private OffsetDateTime now() {
        return clock.instant().atOffset(ZoneOffset.UTC);
    }
}
