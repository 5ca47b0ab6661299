package org.hito.identity;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hito.platform.idempotency.Idempotency;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sends whoever forgot the password a link for another one. A stranger learns nothing from it: everybody is answered alike and as
 * fast, since the letter is written after the answer.
 */
@Component
public class ForgottenPassword {

    private static final Logger LOG = LoggerFactory.getLogger(ForgottenPassword.class);

    /** Many a house shares one address; nobody shares it with more. */
    private static final int MOST = 5;

    private static final int ASKED = 3;

    private final JdbcClient jdbc;
    private final People people;
    private final PasswordChange passwords;
    private final SignInThrottle throttle;
    private final AccountMail mail;
    private final TransactionTemplate transaction;

    ForgottenPassword(
            JdbcClient jdbc,
            People people,
            PasswordChange passwords,
            SignInThrottle throttle,
            AccountMail mail,
            TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.people = people;
        this.passwords = passwords;
        this.throttle = throttle;
        this.mail = mail;
        this.transaction = transaction;
    }

    /** Whether a link comes by mail; otherwise somebody has to be asked. */
    public boolean byMail() {
        return mail.leaves();
    }

    /** Names of administrators, who can make a link. */
    public List<String> whomToAsk() {
        return people.having(Role.ADMINISTRATOR).stream()
                .limit(ASKED)
                .map(PersonView::displayName)
                .toList();
    }

    /**
     * @param typed username or mail address
     * @param to the page to open once the password is set
     * @return done when letters are written, for whoever waits; failures are in the log
     * @throws org.hito.platform.TooMany after too many tries
     */
    public CompletableFuture<Void> ask(String typed, String to, String address) {
        String who = typed.strip().toLowerCase(Locale.ROOT);
        Idempotency.prepare(() -> throttle.enter("forgotten password of " + who, address));
        return mail.leaves() && !who.isEmpty()
                ? CompletableFuture.runAsync(() -> write(who, to)).exceptionally(ForgottenPassword::told)
                : CompletableFuture.completedFuture(null);
    }

    private void write(String who, String to) {
        List<UUID> known = jdbc.sql(
                        """
                        SELECT id FROM person WHERE email IS NOT NULL AND (username = :who OR lower(email) = :who)
                        ORDER BY created_at LIMIT :most
                        """)
                .param("who", who)
                .param("most", MOST)
                .query(UUID.class)
                .list();
        people.addressees(known)
                .values()
                .forEach(reader -> transaction.executeWithoutResult(status -> {
                    Optional<PersonView> person = people.find(reader.id());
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
    private static Void told(Throwable failure) {
        LOG.error("A link for a forgotten password could not be sent", failure);
        return null;
    }
}
