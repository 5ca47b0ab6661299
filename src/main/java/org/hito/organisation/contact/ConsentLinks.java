package org.hito.organisation.contact;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.UUID;
import org.hito.identity.SecretToken;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Addresses at which a contact reads, without an account, what it has agreed to, and takes it back. One stands in every mail and
 * never ends: a consent may be taken back at any time (Ley 1581 of 2012).
 */
@Component
public class ConsentLinks {

    private final JdbcClient jdbc;
    private final ContactTable table;
    private final ReachableContacts contacts;
    private final CurrentActor currentActor;
    private final Clock clock;

    ConsentLinks(
            JdbcClient jdbc, ContactTable table, ReachableContacts contacts, CurrentActor currentActor, Clock clock) {
        this.jdbc = jdbc;
        this.table = table;
        this.contacts = contacts;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** The path of a new one. */
    @Transactional(propagation = Propagation.MANDATORY)
    public String of(Contact contact) {
        String secret = SecretToken.random();
        jdbc.sql("INSERT INTO actor_consent_link (hash, contact, made_at) VALUES (?, ?, ?)")
                .params(SecretToken.hash(secret), contact.id(), Timestamp.from(clock.instant()))
                .update();
        return "/consents/" + secret;
    }

    /** The contact as it stands today, also one that has taken its consent back. */
    public Contact behind(String secret) {
        return jdbc.sql("SELECT contact FROM actor_consent_link WHERE hash = ?")
                .param(SecretToken.hash(secret))
                .query(UUID.class)
                .optional()
                .map(table::get)
                .orElseThrow(() -> new NotFound("problem.consent-link-unknown"));
    }

    /** Once is enough; whoever asks again changes nothing. */
    @Transactional
    public void takeBack(String secret) {
        UUID contact = behind(secret).id();
        currentActor.as(Actor.PROCESS, () -> {
            contacts.takeBack(contact);
            return contact;
        });
    }
}
