package org.hito.identity.provider;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.IdentityCheck;
import org.hito.identity.IdentityCheckSource;
import org.hito.identity.IdentityChecks;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Lets people prove their identity again by a fresh sign-in at the provider of a linked account. */
@Component
public class ProviderReauthentication implements IdentityCheckSource {

    private final LinkedAccountTable accounts;
    private final IdentityProviders identityProviders;

    ProviderReauthentication(LinkedAccountTable accounts, IdentityProviders identityProviders) {
        this.accounts = accounts;
        this.identityProviders = identityProviders;
    }

    @Override
    public List<Offer> offers(UUID person, Instant signedInAt) {
        List<LinkedAccountTable.LinkedAccount> linked =
                identityProviders.names().isEmpty() ? List.of() : accounts.of(person);
        return linked.stream()
                .map(LinkedAccountTable.LinkedAccount::provider)
                .distinct()
                .filter(identityProviders.names()::containsKey)
                .filter(provider -> linked.stream()
                        .noneMatch(it ->
                                it.provider().equals(provider) && it.joinedAt().isAfter(signedInAt)))
                .map(it -> new Offer(check(it), "/sign-in/with/" + it + "?fresh=true"))
                .toList();
    }

    public IdentityCheck check(String provider) {
        return new IdentityCheck(IdentityCheck.CheckMethod.PROVIDER, identityProviders.name(provider));
    }

    /** The message key that says why this sign-in does not prove the person's identity, or empty if it does. */
    @Transactional
    public Optional<String> problem(UUID person, VerifiedAccount account) {
        if (accounts.of(account).filter(it -> it.person().equals(person)).isEmpty()) {
            return Optional.of("identity.check.other-account");
        }
        return isFresh(account) ? Optional.empty() : Optional.of("identity.check.not-fresh");
    }

    /** Both times come from the provider's clock. A token without the time of authentication proves nothing. */
    private static boolean isFresh(VerifiedAccount account) {
        return account.claims().get("auth_time") instanceof Instant authenticated
                && account.claims().get("iat") instanceof Instant issued
                && authenticated.plus(IdentityChecks.LIFETIME).isAfter(issued);
    }
}
