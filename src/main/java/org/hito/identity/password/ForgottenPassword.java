package org.hito.identity.password;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hito.identity.AccountMail;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.account.PasswordChange;
import org.hito.identity.person.AlteredAddresses;
import org.hito.identity.signin.SignInThrottle;
import org.hito.platform.idempotency.Idempotency;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Mails a reset link to a user who forgot their password. It does not reveal whether an account exists: the response and its
 * timing are always the same, because the mail is written afterwards.
 */
@Component
public class ForgottenPassword {

    private static final Logger LOG = LoggerFactory.getLogger(ForgottenPassword.class);

    /** The maximum number of accounts mailed per request. Several people may share one address, but not more than this. */
    private static final int MOST = 5;

    private static final int ASKED = 3;

    private final JdbcClient jdbc;
    private final People people;
    private final PasswordChange passwords;
    private final SignInThrottle throttle;
    private final AccountMail mail;
    private final TransactionTemplate transaction;
    private final AlteredAddresses addresses;

    ForgottenPassword(
            JdbcClient jdbc,
            People people,
            PasswordChange passwords,
            SignInThrottle throttle,
            AccountMail mail,
            TransactionTemplate transaction,
            AlteredAddresses addresses) {
        this.jdbc = jdbc;
        this.people = people;
        this.passwords = passwords;
        this.throttle = throttle;
        this.mail = mail;
        this.transaction = transaction;
        this.addresses = addresses;
    }

    /** Whether the link can be mailed. Otherwise the user must ask an administrator. */
    public boolean byMail() {
        return mail.enabled();
    }

    /** Returns the names of some administrators, who can create a link. */
    public List<String> administratorNames() {
        return people.withRole(Role.ADMINISTRATOR).stream()
                .limit(ASKED)
                .map(PersonView::displayName)
                .toList();
    }

    /**
     * @param typed a username or mail address
     * @param to the page to open once the password is set
     * @return completes when the mails are written; failures are only logged
     * @throws org.hito.platform.problem.TooManyRequests after too many attempts
     */
    public CompletableFuture<Void> requestLink(String typed, String to, String address) {
        String who = typed.strip().toLowerCase(Locale.ROOT);
        Idempotency.prepare(() -> throttle.requireAttemptAllowed("forgotten password of " + who, address));
        return mail.enabled() && !who.isEmpty()
                ? CompletableFuture.runAsync(() -> write(who, to)).exceptionally(ForgottenPassword::logFailure)
                : CompletableFuture.completedFuture(null);
    }

    private void write(String who, String to) {
        List<UUID> known = jdbc.sql("""
                        SELECT id FROM person p WHERE email IS NOT NULL AND (username = :who OR lower(email) = :who)
                          AND enabled AND NOT %s
                        ORDER BY created_at LIMIT :most
                        """.formatted(PasswordChange.PROVIDER_ONLY))
                .param("who", who)
                .param("most", MOST)
                .query(UUID.class)
                .list();
        people.addressees(known)
                .values()
                .forEach(reader -> transaction.executeWithoutResult(status -> {
                    Optional<PersonView> person = people.find(reader.id()).filter(it -> !addresses.isAltered(it.id()));
                    person.ifPresent(it -> mail.write(
                            it.id(),
                            null,
                            "identity.forgotten.letter",
                            Map.of("username", it.username()),
                            passwords.mailedLink(it.id()).path()
                                    + (to.equals("/") ? "" : "&to=" + URLEncoder.encode(to, StandardCharsets.UTF_8))));
                }));
    }

    @SuppressWarnings("NullAway") // Void has no other value
    private static Void logFailure(Throwable failure) {
        LOG.error("A link for a forgotten password could not be sent", failure);
        return null;
    }
}
