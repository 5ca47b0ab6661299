package org.hito.identity.provider;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditEntry;
import org.hito.identity.NewCredentials;
import org.hito.identity.People;
import org.hito.identity.PeopleByRule;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Maps a sign-in at an identity provider to a Hito user: the person who linked that account, or a new one if a role rule
 * admits them. A matching mail address alone identifies nobody.
 */
@Component("arrivalsFromElsewhere")
public class Arrivals {

    private static final Logger LOG = LoggerFactory.getLogger(Arrivals.class);

    private final JoinedAccounts accounts;
    private final RoleRules rules;
    private final PeopleByRule byRule;
    private final Newcomers newcomers;
    private final Providers providers;
    private final People people;
    private final CurrentActor currentActor;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final NewCredentials credentials;

    Arrivals(
            JoinedAccounts accounts,
            RoleRules rules,
            PeopleByRule byRule,
            Newcomers newcomers,
            Providers providers,
            People people,
            CurrentActor currentActor,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            NewCredentials credentials) {
        this.accounts = accounts;
        this.rules = rules;
        this.byRule = byRule;
        this.newcomers = newcomers;
        this.providers = providers;
        this.people = people;
        this.currentActor = currentActor;
        this.auditLog = auditLog;
        this.events = events;
        this.credentials = credentials;
    }

    /**
     * Returns the person with up-to-date roles, or empty if the account has no access. A disabled person is returned as
     * disabled.
     */
    @Transactional
    public Optional<PersonView> of(ProvenAccount account) {
        Optional<JoinedAccounts.Joined> known = accounts.of(account);
        if (known.isEmpty() && !rules.letIn(account)) {
            if (lacksGroups(account)) {
                LOG.warn(
                        "{} sent no groups for a new person who has too many, so no rule admitted them. Administrators can do so at /newcomers.",
                        providers.name(account.provider()));
            }
            newcomers.came(account);
            return Optional.empty();
        }
        UUID person = known.map(JoinedAccounts.Joined::person).orElseGet(() -> open(account));
        if (known.isPresent() && !person(person).enabled()) {
            return Optional.of(person(person));
        }
        follow(person, known.map(JoinedAccounts.Joined::id).orElseGet(() -> accounts.add(person, account)), account);
        newcomers.arrived(account);
        return Optional.of(person(person));
    }

    /** Links the external account, so that the person can also sign in with it. */
    @Transactional
    public PersonView join(UUID person, ProvenAccount account) {
        Optional<JoinedAccounts.Joined> known = accounts.of(account);
        if (known.filter(it -> !it.person().equals(person)).isPresent()) {
            throw new StateMoved("problem.account-of-another", account.label(), providers.name(account.provider()));
        }
        if (known.isEmpty()) {
            currentActor.as(Actor.person(person), () -> record("identity.account-joined", person, account.provider()));
            newcomers.arrived(account);
            // Somebody who accepts an invitation is not signed in yet, and has no other credential.
            if (person.equals(currentActor.get().person())) {
                credentials.announce(
                        person, "identity.elsewhere.letter", providers.name(account.provider()), MyAccounts.PAGE);
            }
        }
        follow(person, known.map(JoinedAccounts.Joined::id).orElseGet(() -> accounts.add(person, account)), account);
        events.publishEvent(new AccountJoined(person));
        return person(person);
    }

    private UUID open(ProvenAccount account) {
        PersonView person = byRule.open(account.username(), account.displayName(), account.email());
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "identity.person-came")
                .with("person", person.id().toString())
                .with("name", person.displayName())
                .with("username", person.username())
                .with("provider", providers.name(account.provider())));
        return person.id();
    }

    private void follow(UUID person, UUID joined, ProvenAccount account) {
        boolean overage = lacksGroups(account);
        accounts.used(joined, account, overage);
        if (overage) {
            LOG.warn(
                    "{} sent no groups for {}, who has too many, so their roles stay unchanged. See /setup-warnings.",
                    providers.name(account.provider()),
                    person(person).username());
            return;
        }
        Map<Role, String> before = accounts.roles(joined);
        Map<Role, String> now = rules.roles(account);
        Map<Role, String> held = currentActor.as(Actor.PROCESS, () -> byRule.follow(person, before, now));
        if (!held.equals(before)) {
            accounts.keepRoles(joined, held);
        }
    }

    /** Missing groups must not be read as membership of no group, which would take the person's roles away. */
    private boolean lacksGroups(ProvenAccount account) {
        return account.hasGroupOverage() && rules.usesGroups(account.provider());
    }

    private PersonView person(UUID id) {
        return people.find(id).orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    private boolean record(String event, UUID person, String provider) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.toString())
                .with("provider", providers.name(provider)));
        return true;
    }
}
