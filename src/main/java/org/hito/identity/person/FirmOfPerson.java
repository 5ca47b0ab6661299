package org.hito.identity.person;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.FirmNames;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Resolves the firm to which an administrator links a user account. The firm must be registered, and the account may
 * have neither roles nor a seat on a council.
 */
@Component
public class FirmOfPerson {

    private static final String FIRM = "firm";

    private final ObjectProvider<FirmNames> firms;

    FirmOfPerson(ObjectProvider<FirmNames> firms) {
        this.firms = firms;
    }

    /** Returns the firm of a firm user, or null for other users. */
    public FirmNames.@Nullable Firm of(PersonView person) {
        UUID id = person.organisation();
        return id == null
                ? null
                : firms.stream()
                        .flatMap(it -> it.names(List.of(id)).entrySet().stream())
                        .map(it -> new FirmNames.Firm(it.getKey(), it.getValue()))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * @param typed tax id or name; blank for none
     * @param seated whether the person holds a seat
     */
    public @Nullable UUID resolve(@Nullable String typed, Set<Role> roles, boolean seated, PersonRules.Check check) {
        if (typed == null || typed.isBlank()) {
            return null;
        }
        Optional<UUID> found = firms.stream()
                .flatMap(it -> it.find(typed.strip()).stream())
                .map(FirmNames.Firm::id)
                .findFirst();
        if (found.isEmpty()) {
            check.refuse(FIRM, "option");
        }
        if (seated || !roles.isEmpty()) {
            check.refuse(FIRM, "hidden");
        }
        return found.orElse(null);
    }
}
