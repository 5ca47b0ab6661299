package org.hito.council.session;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The chairs and secretaries of a session. Before it begins, these are only the people who were named to act.
 *
 * @param terms oldest first; empty for sessions of earlier releases
 */
public record Officers(List<OfficerTerm> terms) {

    public static final Officers NONE = new Officers(List.of());

    public Officers {
        terms = List.copyOf(terms);
    }

    String json() {
        return JsonMapper.shared().writeValueAsString(terms);
    }

    public List<OfficerTerm> of(Office office) {
        return terms.stream().filter(it -> it.office() == office).toList();
    }

    /** The person who holds the office now, or held it when the session closed. */
    public Optional<UUID> current(Office office) {
        return of(office).stream()
                .filter(it -> it.until() == null)
                .map(OfficerTerm::person)
                .findFirst();
    }

    public boolean include(UUID person) {
        return terms.stream().anyMatch(it -> it.until() == null && person.equals(it.person()));
    }

    /** Hands the office to a person, or leaves it vacant. */
    public Officers with(Office office, @Nullable UUID person, boolean acting, Instant at) {
        if (Objects.equals(current(office).orElse(null), person)) {
            return this;
        }
        return new Officers(Stream.concat(
                        terms.stream().map(it -> it.office() == office ? it.endedAt(at) : it),
                        Stream.ofNullable(person).map(it -> new OfficerTerm(office, it, acting, at, null)))
                .toList());
    }

    /** Gives the current term of an office to another person, as if they had held it from its start. */
    public Officers replacing(Office office, UUID person, boolean acting) {
        return new Officers(terms.stream()
                .map(it -> it.office() == office && it.until() == null
                        ? new OfficerTerm(office, person, acting, it.from(), null)
                        : it)
                .toList());
    }
}
