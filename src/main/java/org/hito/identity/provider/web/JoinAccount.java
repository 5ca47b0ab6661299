package org.hito.identity.provider.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.Serial;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.provider.AccountLinked;
import org.hito.identity.provider.IdentityProviders;
import org.hito.identity.signin.ExternalSignIns.ProviderLink;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Starts linking an external account to a person who is identified by a session or an invitation. A page calls {@link #providerLinks}
 * and shows a link for each provider; {@link AccountLinked} is published on success. The browser is then signed in as that
 * person. A matching mail address alone never links an account.
 */
@Component
public class JoinAccount {

    private static final String LEAVE = JoinAccount.class.getName();

    private final IdentityProviders identityProviders;

    JoinAccount(IdentityProviders identityProviders) {
        this.identityProviders = identityProviders;
    }

    /** Valid only in this browser, so that nobody can be tricked into following another person's link. */
    private record Leave(String secret, UUID person) implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    /** Empty if no provider is configured. */
    public List<ProviderLink> providerLinks(UUID person, HttpServletRequest request) {
        if (identityProviders.names().isEmpty()) {
            return List.of();
        }
        HttpSession session = request.getSession();
        if (session.getAttribute(LEAVE) instanceof Leave known && known.person.equals(person)) {
            return identityProviders.signInLinks("join", known.secret);
        }
        Leave leave = new Leave(UUID.randomUUID().toString(), person);
        session.setAttribute(LEAVE, leave);
        return identityProviders.signInLinks("join", leave.secret);
    }

    /** The person to whom the account is linked when this browser returns from the provider. */
    Optional<UUID> person(@Nullable String secret, HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session != null && session.getAttribute(LEAVE) instanceof Leave leave && leave.secret.equals(secret)
                ? Optional.of(leave.person)
                : Optional.empty();
    }
}
