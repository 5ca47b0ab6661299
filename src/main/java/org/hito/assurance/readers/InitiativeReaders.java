package org.hito.assurance.readers;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assurance.readers.AccessExplainer.Reason;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.account.PeopleDirectory;
import org.hito.identity.token.Tokens;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists who can read initiatives today, for auditors. It runs the access checks as each enabled account in turn. */
@Component
public class InitiativeReaders {

    /**
     * One person's access to one initiative.
     *
     * @param through the roles, seats, groups and tasks that give it
     */
    public record Access(
            Initiative initiative,
            PersonView person,
            List<String> through,
            List<String> covers,
            List<Tokens.TokenSummary> tokens,
            @Nullable Instant lastSignIn) {}

    private final People people;
    private final PeopleDirectory directory;
    private final Tokens tokens;
    private final Initiatives initiatives;
    private final AccessExplainer explainer;
    private final CurrentUser currentUser;

    InitiativeReaders(
            People people,
            PeopleDirectory directory,
            Tokens tokens,
            Initiatives initiatives,
            AccessExplainer explainer,
            CurrentUser currentUser) {
        this.people = people;
        this.directory = directory;
        this.tokens = tokens;
        this.initiatives = initiatives;
        this.explainer = explainer;
        this.currentUser = currentUser;
    }

    /** By the name of the initiative, and then of the person. */
    public List<Access> of(Collection<UUID> ids) {
        people.require(Role.AUDITOR);
        List<Initiative> chosen = initiatives.all(ids);
        return chosen.isEmpty()
                ? List.of()
                : directory.activeAccounts().stream()
                        .flatMap(it -> ofAccount(it, chosen))
                        .sorted(Comparator.comparing(
                                it -> NameNormaliser.of(it.initiative().name())))
                        .toList();
    }

    private Stream<Access> ofAccount(PeopleDirectory.ActiveAccount account, List<Initiative> chosen) {
        List<Reason> reasons = currentUser.as(ActingUser.person(account.id()), () -> explainer.explain(chosen));
        if (reasons.isEmpty()) {
            return Stream.empty();
        }
        PersonView person = people.find(account.id()).orElseThrow();
        List<Tokens.TokenSummary> valid = tokens.of(account.id());
        return reasons.stream().collect(Collectors.groupingBy(Reason::initiative)).entrySet().stream()
                .map(it -> new Access(
                        initiatives.get(it.getKey()),
                        person,
                        it.getValue().stream().map(Reason::through).distinct().toList(),
                        it.getValue().stream().map(Reason::covers).distinct().toList(),
                        valid,
                        account.lastSignIn()));
    }
}
