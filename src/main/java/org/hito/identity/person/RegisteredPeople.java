package org.hito.identity.person;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.PeopleNames;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.AsOfTime;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.springframework.stereotype.Component;

@Component
class RegisteredPeople implements People, PeopleNames {

    private final PeopleQueries queries;
    private final CurrentUser currentUser;
    private final RequestPersonCache request;
    private final AsOfReader asOfReader;

    RegisteredPeople(
            PeopleQueries queries, CurrentUser currentUser, RequestPersonCache request, AsOfReader asOfReader) {
        this.queries = queries;
        this.currentUser = currentUser;
        this.request = request;
        this.asOfReader = asOfReader;
    }

    @Override
    public Optional<PersonView> find(UUID id) {
        request.name(Set.of(id));
        return known(id);
    }

    private Optional<PersonView> known(UUID id) {
        Optional<PersonView> known = request.recall(id);
        if (known.isPresent()) {
            return known;
        }
        if (AsOfTime.read() != null) {
            return RequestCache.read(new Then(id), () -> queries.byId(id));
        }
        Optional<PersonView> found = queries.byId(id);
        found.ifPresent(request::remember);
        return found;
    }

    private record Then(UUID person) {}

    @Override
    public Optional<PersonView> findByUsername(String username) {
        return queries.byUsername(username.toLowerCase(Locale.ROOT));
    }

    @Override
    public List<PersonView> enabled() {
        return RequestCache.read(new Enabled(), () -> queries.enabled());
    }

    private record Enabled() {}

    @Override
    public List<PersonView> withRole(Role role) {
        return RequestCache.read(new Having(role), () -> queries.enabledWith(role));
    }

    private record Having(Role role) {}

    @Override
    public Map<UUID, PersonView> all(Collection<UUID> ids) {
        request.name(ids);
        return ids.isEmpty()
                ? Map.of()
                : RequestCache.read(
                        new These(Set.copyOf(ids)),
                        () -> queries.byIds(Set.copyOf(ids)).stream()
                                .collect(Collectors.toUnmodifiableMap(PersonView::id, Function.identity())));
    }

    private record These(Set<UUID> people) {}

    @Override
    public Map<UUID, Addressee> addressees(Collection<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : queries.addressees(Set.copyOf(ids)).stream()
                        .collect(Collectors.toMap(Addressee::id, Function.identity()));
    }

    @Override
    public PersonView current() {
        UUID id = currentUser.person();
        return request.recall(id)
                .or(() -> asOfReader.now(() -> known(id)))
                .orElseThrow(() -> new NotAllowed("problem.not-signed-in"));
    }

    @Override
    public Map<UUID, Name> names(Set<UUID> ids) {
        return all(ids).values().stream()
                .collect(Collectors.toMap(PersonView::id, it -> new Name(it.username(), it.displayName())));
    }
}
