package org.hito.council.minutes;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The roles in which the current user signs minutes, loaded once for all permission checks.
 *
 * @param signs chair, secretary, or neither
 */
public record MinutesSignerRoles(UUID person, Set<SignsAs> signs) {

    public boolean includes(SignsAs as) {
        return signs.contains(as);
    }

    /** Returns the role in which the user has yet to sign; nobody signs in both. */
    public Optional<SignsAs> unsignedRole(Minutes minutes) {
        return minutes.signedBy(person)
                ? Optional.empty()
                : signs.stream()
                        .sorted()
                        .filter(as -> minutes.signature(as).isEmpty())
                        .findFirst();
    }
}
