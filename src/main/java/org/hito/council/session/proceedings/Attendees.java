package org.hito.council.session.proceedings;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.InputCheck;
import org.hito.council.session.Session;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Resolves a user name in a command's input to a member or substitute who attended the session. */
@Component
public class Attendees {

    private final People people;

    Attendees(People people) {
        this.people = people;
    }

    /** Null if the field is empty. Any other name than an attendee's is an error of that field. */
    public @Nullable UUID optional(Session session, String field, @Nullable String username, InputCheck check) {
        if (username == null || username.isBlank()) {
            return null;
        }
        Optional<UUID> attendee = people.findByUsername(username.strip())
                .map(PersonView::id)
                .filter(id -> session.seats().stream()
                        .flatMap(it -> it.attendancePeriods().stream())
                        .anyMatch(it -> it.person().equals(id)));
        if (attendee.isEmpty()) {
            check.add(FieldError.of(field, "option"));
        }
        return attendee.orElse(null);
    }
}
