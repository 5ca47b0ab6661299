package org.hito.identity.provider;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.PeopleByRule;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The accounts by which somebody signs in besides name and password, and how to end that. */
@Component
public class MyAccounts {

    private final JoinedAccounts accounts;
    private final Providers providers;
    private final PeopleByRule byRule;
    private final CurrentActor currentActor;
    private final Trail trail;

    MyAccounts(
            JoinedAccounts accounts, Providers providers, PeopleByRule byRule, CurrentActor currentActor, Trail trail) {
        this.accounts = accounts;
        this.providers = providers;
        this.byRule = byRule;
        this.currentActor = currentActor;
        this.trail = trail;
    }

    /**
     * @param provider as people call it
     * @param label what the provider calls the account, most often a mail address
     */
    public record MyAccount(UUID id, String provider, String label, Instant joinedAt, @Nullable Instant lastAt) {}

    public List<MyAccount> mine() {
        return accounts.of(currentActor.person()).stream()
                .map(it ->
                        new MyAccount(it.id(), providers.name(it.provider()), it.label(), it.joinedAt(), it.lastAt()))
                .toList();
    }

    /** Roles that came with the account go with it. Whoever has no other way to sign in keeps this one. */
    @Transactional
    public void leave(UUID id) {
        UUID person = currentActor.person();
        List<JoinedAccounts.Joined> mine = accounts.of(person);
        JoinedAccounts.Joined account = mine.stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.account-not-found"));
        if (mine.size() == 1 && !byRule.hasPassword(person)) {
            throw new StateMoved("problem.only-way-in");
        }
        byRule.follow(person, accounts.roles(id), Map.of());
        accounts.remove(id);
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "identity.account-left")
                .with("person", person.toString())
                .with("provider", providers.name(account.provider())));
    }
}
