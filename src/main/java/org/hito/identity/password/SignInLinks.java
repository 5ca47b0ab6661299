package org.hito.identity.password;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ForkJoinPool;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.AccountMail;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.SecretToken;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.person.AccessReopened;
import org.hito.identity.person.AlteredAddresses;
import org.hito.identity.person.PeopleQueries;
import org.hito.identity.signin.SignInThrottle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Mails one-time sign-in links and redeems them. A link works only with the secret of the browser that asked for it. The mail is written
 * after the response, so that neither its content nor its timing reveals whether an account exists.
 */
@Component
public class SignInLinks {

    public static final String PATH = "/sign-in/link";
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(SignInLinks.class);
    private static final int MAX_ACCOUNTS_PER_ADDRESS = 5;

    /** An account without a password signs in only at its provider. This is checked when a link is sent and again when it is used. */
    private static final String ELIGIBLE = """
            p.enabled AND p.password_hash IS NOT NULL AND p.email IS NOT NULL AND (:demo OR NOT p.demo)
            AND NOT EXISTS (SELECT 1 FROM person_role r WHERE r.person = p.id AND r.role IN ('ADMINISTRATOR', 'AUDITOR'))
            """;

    private final JdbcClient jdbc;
    private final SignInLinkRule rule;
    private final AccountMail mail;
    private final People people;
    private final SignInThrottle throttle;
    private final DemoProfile demo;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final AlteredAddresses addresses;

    SignInLinks(
            JdbcClient jdbc,
            SignInLinkRule rule,
            AccountMail mail,
            People people,
            SignInThrottle throttle,
            DemoProfile demo,
            AuditLog auditLog,
            TransactionTemplate transaction,
            Clock clock,
            AlteredAddresses addresses) {
        this.jdbc = jdbc;
        this.rule = rule;
        this.mail = mail;
        this.people = people;
        this.throttle = throttle;
        this.demo = demo;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.clock = clock;
        this.addresses = addresses;
    }

    public boolean offered() {
        return mail.enabled() && rule.allowed();
    }

    /**
     * @param typed a username or a mail address
     * @param to the page to open after the sign-in
     * @throws org.hito.platform.problem.TooManyRequests after too many requests
     */
    public void request(String typed, String browser, String to, String address) {
        String who = typed.strip().toLowerCase(Locale.ROOT);
        throttle.requireAttemptAllowed("sign-in link of " + who, address);
        ForkJoinPool.commonPool().execute(() -> {
            try {
                transaction.executeWithoutResult(status -> send(who, browser, to));
            } catch (RuntimeException failure) {
                LOG.error("A sign-in link could not be sent", failure);
            }
        });
    }

    private void send(String who, String browser, String to) {
        jdbc.sql("DELETE FROM sign_in_link WHERE expires_at < ?")
                .param(PeopleQueries.utc(clock.instant()))
                .update();
        List<UUID> accounts = jdbc.sql("SELECT id FROM person p WHERE (username = :who OR lower(email) = :who) AND "
                        + ELIGIBLE + " ORDER BY created_at LIMIT :max")
                .param("who", who)
                .param("demo", demo.on())
                .param("max", MAX_ACCOUNTS_PER_ADDRESS)
                .query(UUID.class)
                .list();
        people.all(accounts).values().stream()
                .filter(it -> !addresses.isAltered(it.id()))
                .forEach(it -> sendTo(it, browser, to));
    }

    private void sendTo(PersonView person, String browser, String to) {
        String token = SecretToken.random();
        jdbc.sql("""
                        INSERT INTO sign_in_link (hash, person, browser, mailed_to, expires_at)
                        SELECT ?, id, ?, sha256(convert_to(email, 'UTF8')), ? FROM person WHERE id = ?
                        """)
                .params(
                        SecretToken.hash(token),
                        SecretToken.hash(browser),
                        PeopleQueries.utc(clock.instant().plus(LIFETIME)),
                        person.id())
                .update();
        log(IdentityAuditEvents.SIGN_IN_LINK_SENT, person);
        mail.write(
                person.id(),
                null,
                "identity.sign-in-link.letter",
                Map.of("username", person.username()),
                PATH + "?token=" + token + "&to=" + URLEncoder.encode(to, StandardCharsets.UTF_8));
    }

    /** The person whom the link would sign in. It is not used up, so a mail scanner can open it. */
    public Optional<PersonView> holder(String token, String browser) {
        if (!offered()) {
            return Optional.empty();
        }
        return jdbc.sql("""
                        SELECT p.id FROM sign_in_link l JOIN person p ON p.id = l.person
                        WHERE l.hash = :hash AND l.browser = :browser AND l.expires_at > :now
                          AND l.mailed_to = sha256(convert_to(p.email, 'UTF8')) AND
                        """ + ELIGIBLE)
                .param("hash", SecretToken.hash(token))
                .param("browser", SecretToken.hash(browser))
                .param("now", PeopleQueries.utc(clock.instant()))
                .param("demo", demo.on())
                .query(UUID.class)
                .optional()
                .flatMap(people::find);
    }

    /** Uses up all links of the holder. Of two concurrent requests, only one succeeds. */
    @Transactional
    public Optional<PersonView> redeem(String token, String browser) {
        Optional<PersonView> person = holder(token, browser).filter(it -> deleteLinks(it.id()) > 0);
        person.ifPresent(it -> log(IdentityAuditEvents.SIGN_IN_LINK_USED, it));
        return person;
    }

    @EventListener
    void on(PeopleRegister.AddressChanged changed) {
        deleteLinks(changed.person());
    }

    @EventListener
    void on(AccessReopened reopened) {
        deleteLinks(reopened.person());
    }

    private int deleteLinks(UUID person) {
        return jdbc.sql("DELETE FROM sign_in_link WHERE person = ?")
                .param(person)
                .update();
    }

    private void log(String event, PersonView person) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.id().toString()));
    }
}
