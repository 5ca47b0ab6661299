package org.hito.identity.account;

import java.util.List;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.person.PeopleQueries;
import org.hito.platform.problem.NotFound;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads service accounts, for administrators and auditors. */
@Component
public class ServiceAccounts implements SubjectLoader<ServiceAccount> {

    private static final String NOT_FOUND = "problem.service-account-not-found";

    private final People people;
    private final PeopleQueries queries;
    private final PeopleDirectory directory;
    private final ServiceInitiatives initiatives;
    private final JdbcClient jdbc;

    ServiceAccounts(
            People people,
            PeopleQueries queries,
            PeopleDirectory directory,
            ServiceInitiatives initiatives,
            JdbcClient jdbc) {
        this.people = people;
        this.queries = queries;
        this.directory = directory;
        this.initiatives = initiatives;
        this.jdbc = jdbc;
    }

    /** Enabled accounts first, then by name. */
    public List<ServiceAccount> all() {
        directory.requireReader();
        return withInitiatives(queries.serviceAccounts());
    }

    public ServiceAccount get(UUID id) {
        directory.requireReader();
        PersonView account = people.find(id).filter(PersonView::service).orElseThrow(() -> new NotFound(NOT_FOUND));
        return withInitiatives(List.of(account)).get(0);
    }

    @Override
    public ServiceAccount find(Target target) {
        return get(target.id(NOT_FOUND));
    }

    @Override
    public ServiceAccount lock(Target target) {
        jdbc.sql("SELECT 1 FROM person WHERE id = ? AND service FOR NO KEY UPDATE")
                .param(target.id(NOT_FOUND))
                .query(Integer.class)
                .list();
        return find(target);
    }

    @Override
    public String page(ServiceAccount account) {
        return "/service-accounts/" + account.id();
    }

    private List<ServiceAccount> withInitiatives(List<PersonView> accounts) {
        var assigned = initiatives.of(accounts.stream().map(PersonView::id).toList());
        return accounts.stream()
                .map(it -> new ServiceAccount(
                        it.id(),
                        it.username(),
                        it.displayName(),
                        it.roles(),
                        assigned.getOrDefault(it.id(), List.of()),
                        it.enabled()))
                .toList();
    }
}
