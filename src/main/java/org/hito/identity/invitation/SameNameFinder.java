package org.hito.identity.invitation;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.text.NameNormaliser;
import org.springframework.stereotype.Component;

/** Finds an existing user with the same name as a person invited without a mail address, to prevent duplicate accounts. */
@Component
class SameNameFinder {

    private final People people;

    SameNameFinder(People people) {
        this.people = people;
    }

    Optional<PersonView> of(String displayName) {
        return Optional.ofNullable(all().get(NameNormaliser.of(displayName)));
    }

    /** Enabled users by their normalised names. */
    private Map<String, PersonView> all() {
        return people.enabled().stream()
                .collect(Collectors.toMap(
                        it -> NameNormaliser.of(it.displayName()), Function.identity(), (first, second) -> first));
    }
}
