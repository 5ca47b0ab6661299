package org.hito.identity.provider;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists the current user's accounts at identity providers. */
@Component
public class MyAccounts {

    public static final String PAGE = "/me/accounts";

    private final LinkedAccountTable accounts;
    private final IdentityProviders identityProviders;
    private final CurrentUser currentUser;

    MyAccounts(LinkedAccountTable accounts, IdentityProviders identityProviders, CurrentUser currentUser) {
        this.accounts = accounts;
        this.identityProviders = identityProviders;
        this.currentUser = currentUser;
    }

    /**
     * @param provider the provider's display name
     * @param label the provider's name for the account, usually a mail address
     */
    public record MyAccount(
            UUID id,
            String provider,
            String label,
            Instant joinedAt,
            @Nullable Instant lastAt) {}

    public List<MyAccount> mine() {
        return accounts.of(currentUser.person()).stream()
                .map(it -> new MyAccount(
                        it.id(), identityProviders.name(it.provider()), it.label(), it.joinedAt(), it.lastAt()))
                .toList();
    }
}
