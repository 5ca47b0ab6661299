package org.hito.organisation.contact;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.UUID;
import org.hito.identity.SecretToken;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Secret links at which a contact without an account can read and withdraw their consent. Every mail contains one. They
 * never expire, because consent may be withdrawn at any time (Ley 1581 of 2012).
 */
@Component
public class ConsentLinks {

    private final JdbcClient jdbc;
    private final ContactTable table;
    private final ReachableContacts contacts;
    private final CurrentUser currentUser;
    private final Clock clock;

    ConsentLinks(
            JdbcClient jdbc, ContactTable table, ReachableContacts contacts, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.table = table;
        this.contacts = contacts;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Creates a link and returns its path. */
    @Transactional(propagation = Propagation.MANDATORY)
    public String of(Contact contact) {
        String secret = SecretToken.random();
        jdbc.sql("INSERT INTO actor_consent_link (hash, contact, made_at) VALUES (?, ?, ?)")
                .params(SecretToken.hash(secret), contact.id(), Timestamp.from(clock.instant()))
                .update();
        return "/consents/" + secret;
    }

    /** The contact of a link, even if the consent was withdrawn. */
    public Contact contactOf(String secret) {
        return jdbc.sql("SELECT contact FROM actor_consent_link WHERE hash = ?")
                .param(SecretToken.hash(secret))
                .query(UUID.class)
                .optional()
                .map(table::get)
                .orElseThrow(() -> new NotFound("problem.consent-link-unknown"));
    }

    /** Withdraws the consent. Repeating this changes nothing. */
    @Transactional
    public void withdraw(String secret, boolean allPurposes) {
        UUID contact = contactOf(secret).id();
        currentUser.as(ActingUser.PROCESS, () -> {
            contacts.withdrawConsents(contact, allPurposes);
            return contact;
        });
    }
}
