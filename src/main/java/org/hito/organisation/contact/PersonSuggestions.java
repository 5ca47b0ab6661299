package org.hito.organisation.contact;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.initiative.Team;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Suggests people for a form field: users, and consenting contacts of the participants in the current user's initiatives.
 * Only team members get suggestions.
 */
@Component
public class PersonSuggestions {

    private static final int LEAST = 2;

    /** @param organisation a contact's organisation, or null */
    @Schema(name = "Named")
    public record SuggestedPerson(String name, @Nullable String organisation) {

        private boolean has(String[] terms) {
            String plain = " " + NameNormaliser.of(name);
            return Arrays.stream(terms).allMatch(it -> plain.contains(" " + it));
        }
    }

    private final People people;
    private final Team team;
    private final ContactTable contacts;

    PersonSuggestions(People people, Team team, ContactTable contacts) {
        this.people = people;
        this.team = team;
        this.contacts = contacts;
    }

    /** The people whose names have a word that starts with each typed word. */
    public List<SuggestedPerson> search(String typed, int most) {
        String plain = NameNormaliser.of(typed);
        List<UUID> mine = team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .toList();
        if (plain.length() < LEAST || mine.isEmpty()) {
            return List.of();
        }
        String[] terms = plain.split(" ");
        return Stream.concat(
                        people.enabled().stream().map(it -> new SuggestedPerson(it.displayName(), null)),
                        contacts.namedIn(mine).stream())
                .filter(it -> it.has(terms))
                .distinct()
                .limit(most)
                .toList();
    }
}
