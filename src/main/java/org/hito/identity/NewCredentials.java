package org.hito.identity;

import jakarta.servlet.http.HttpSession;
import java.io.Serializable;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.springframework.stereotype.Component;

/**
 * Requires a recent proof of identity before a user adds a passkey or links an external account, and notifies the user by
 * mail. Either can later sign council minutes, so access to the user's mailbox alone must not be enough.
 */
@Component
public class NewCredentials {

    private static final String PROOF = NewCredentials.class.getName();

    private final IdentityChecks checks;
    private final PasswordConfirmation password;
    private final AccountMail mail;
    private final People people;
    private final CurrentUser currentUser;
    private final Clock clock;

    NewCredentials(
            IdentityChecks checks,
            PasswordConfirmation password,
            AccountMail mail,
            People people,
            CurrentUser currentUser,
            Clock clock) {
        this.checks = checks;
        this.password = password;
        this.mail = mail;
        this.people = people;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    private record Proof(IdentityCheck.CheckMethod method, Instant at) implements Serializable {}

    /** Remembers that the owner of the session has just presented a credential, to sign in or to confirm. */
    public void presented(HttpSession session, IdentityCheck.CheckMethod method) {
        session.setAttribute(PROOF, new Proof(method, clock.instant()));
    }

    /** Whether the method proves this person's identity. A password that was just reset by mail does not. */
    public boolean proves(UUID person, IdentityCheck.CheckMethod method) {
        return method != IdentityCheck.CheckMethod.PASSWORD || password.isTrusted(person);
    }

    /** Whether the current user has proved their identity in the last few minutes, by signing in or on this page. */
    public boolean mayAdd(String page) {
        return checks.passedFor(page).isPresent()
                || IdentityChecks.session()
                        .map(it -> (Proof) it.getAttribute(PROOF))
                        .filter(it -> clock.instant().isBefore(it.at().plus(IdentityChecks.LIFETIME)))
                        .filter(it -> proves(currentUser.person(), it.method()))
                        .isPresent();
    }

    /** The model of the form that asks for the proof. */
    public record Confirmation(String page, boolean hasPassword, List<IdentityCheckSource.Offer> offers) {}

    /** Empty if {@link #mayAdd} is true. */
    public Optional<Confirmation> confirmation(String page) {
        return mayAdd(page)
                ? Optional.empty()
                : Optional.of(new Confirmation(page, password.exists(), checks.offers()));
    }

    /** Mails the owner, if there is an address. See {@link AccountMail#write} for the parameters. */
    public void announce(UUID person, String texts, String name, String page) {
        if (people.addressees(List.of(person)).containsKey(person)) {
            mail.write(person, null, texts, Map.of("name", name), page);
        }
    }
}
