package org.hito.identity.invitation;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.SecretToken;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.person.AccessReopened;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Rows;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access to the invitations of new users. An invitation also counts as accepted once the person has a password,
 * however they got it.
 */
@Component
class InvitationTable {

    private static final Rows<Invitation> ROW = Rows.of(Invitation.class);

    private static final String SELECT = """
            SELECT i.person AS id, i.person, p.username, p.display_name, p.email,
              ARRAY(SELECT r.role FROM person_role r WHERE r.person = p.id ORDER BY r.role) AS roles,
              CASE WHEN i.taken_up_at IS NOT NULL OR p.password_hash IS NOT NULL THEN 'TAKEN_UP'
                WHEN i.withdrawn_at IS NOT NULL OR NOT p.enabled THEN 'WITHDRAWN'
                WHEN i.expires_at <= :now THEN 'EXPIRED' ELSE 'WAITING' END AS state,
              b.display_name AS by, i.made_at, i.expires_at, i.mailed, coalesce(i.taken_up_at, i.withdrawn_at) AS ended_at, false AS mail_rejected
            FROM invitation i JOIN person p ON p.id = i.person JOIN person b ON b.id = i.invited_by
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    InvitationTable(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Stores a new link, which invalidates the previous one. */
    void put(UUID person, String token, UUID by, Instant expires, boolean mailed) {
        jdbc.sql("""
                        INSERT INTO invitation (person, hash, invited_by, made_at, expires_at, mailed)
                        VALUES (:person, :hash, :by, :now, :expires, :mailed)
                        ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, invited_by = excluded.invited_by,
                          made_at = excluded.made_at, expires_at = excluded.expires_at, mailed = excluded.mailed, withdrawn_at = NULL
                        """)
                .param("person", person)
                .param("hash", SecretToken.hash(token))
                .param("by", by)
                .param("now", now())
                .param("expires", Timestamp.from(expires))
                .param("mailed", mailed)
                .update();
    }

    Optional<Invitation> of(UUID person) {
        return jdbc.sql(SELECT + "WHERE i.person = :person")
                .param("now", now())
                .param("person", person)
                .query(ROW)
                .optional();
    }

    /** Finds an invitation whose link can still be accepted. */
    Optional<Invitation> waiting(String token) {
        return byLink(token).filter(it -> it.state() == Invitation.State.WAITING);
    }

    Optional<Invitation> byLink(String token) {
        return jdbc.sql(SELECT + "WHERE i.hash = :hash")
                .param("now", now())
                .param("hash", SecretToken.hash(token))
                .query(ROW)
                .optional();
    }

    /** Newest first. */
    SqlSource<Invitation> source() {
        return SqlSource.of(jdbc, SELECT, ROW)
                .countedBy("SELECT person AS id, made_at FROM invitation")
                .param("now", now())
                .descending(SortKey.time("made_at"));
    }

    /** Returns whether this call accepted the invitation. Of two concurrent calls, only one does. */
    boolean markAccepted(String token) {
        return jdbc.sql("""
                                UPDATE invitation SET taken_up_at = :now
                                WHERE hash = :hash AND taken_up_at IS NULL AND withdrawn_at IS NULL AND expires_at > :now
                                """)
                        .param("now", now())
                        .param("hash", SecretToken.hash(token))
                        .update()
                == 1;
    }

    /** Marks the invitation as accepted for a person who signed in without the link. */
    void markAccepted(UUID person) {
        jdbc.sql(
                        "UPDATE invitation SET taken_up_at = :now WHERE person = :person AND taken_up_at IS NULL AND withdrawn_at IS NULL")
                .param("now", now())
                .param("person", person)
                .update();
    }

    @EventListener
    void on(PeopleRegister.AddressChanged changed) {
        endLink(changed.person());
    }

    @EventListener
    void on(AccessReopened reopened) {
        endLink(reopened.person());
    }

    /** Ends the open link, and gives it a secret that nobody has. The invitation can be sent again. */
    private void endLink(UUID person) {
        jdbc.sql(
                        "UPDATE invitation SET hash = :hash, expires_at = least(expires_at, :now) WHERE person = :person AND taken_up_at IS NULL")
                .param("hash", SecretToken.hash(SecretToken.random()))
                .param("now", now())
                .param("person", person)
                .update();
    }

    void markWithdrawn(UUID person) {
        jdbc.sql("UPDATE invitation SET withdrawn_at = :now WHERE person = :person AND taken_up_at IS NULL")
                .param("now", now())
                .param("person", person)
                .update();
    }

    private Timestamp now() {
        return Timestamp.from(clock.instant());
    }
}
