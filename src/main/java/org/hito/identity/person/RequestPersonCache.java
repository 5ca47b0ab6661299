package org.hito.identity.person;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.PersonView;
import org.hito.platform.RequestPaths;
import org.hito.platform.layout.AsOfPaths;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Caches user accounts for the current HTTP request, so that each is read once. It also tracks whose names the page
 * shows, so that the page can warn if one was tampered with. Does nothing outside a request.
 */
@Component
public class RequestPersonCache {

    private static final String PREFIX = RequestPersonCache.class.getName() + ".";
    private static final String NAMED = PREFIX + "named";

    private final AsOfPaths asOf;

    RequestPersonCache(AsOfPaths asOf) {
        this.asOf = asOf;
    }

    public void remember(PersonView person) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            request.setAttribute(PREFIX + person.id(), person, RequestAttributes.SCOPE_REQUEST);
        }
    }

    Optional<PersonView> recall(UUID id) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null
                        && request.getAttribute(PREFIX + id, RequestAttributes.SCOPE_REQUEST)
                                instanceof PersonView person
                ? Optional.of(person)
                : Optional.empty();
    }

    public void forget(UUID id) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            request.removeAttribute(PREFIX + id, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** Records that these people's names were looked up. */
    void name(Collection<UUID> people) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            Set<String> named = named(request);
            people.forEach(it -> named.add(it.toString()));
            request.setAttribute(NAMED, named, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** Returns the ids of the people named so far, if this is the requested page and it supports an as-of date. */
    Set<String> namedOn(String page) {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes request
                        && asOf.isAsOf(page)
                        && RequestPaths.of(request.getRequest()).equals(page)
                ? Set.copyOf(named(request))
                : Set.of();
    }

    @SuppressWarnings("unchecked")
    private static Set<String> named(RequestAttributes request) {
        return request.getAttribute(NAMED, RequestAttributes.SCOPE_REQUEST) instanceof Set<?> named
                ? (Set<String>) named
                : new HashSet<>();
    }
}
