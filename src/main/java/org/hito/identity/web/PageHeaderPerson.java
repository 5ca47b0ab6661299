package org.hito.identity.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.SeatsOfPerson;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.layout.LayoutUserProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Provides the signed-in person for the header of every page. */
@Component
class PageHeaderPerson implements LayoutUserProvider {

    /** Displayed like a role, although no such role exists. */
    private static final String OF_FIRM = "FIRM";

    private final People people;
    private final CurrentUser currentUser;
    private final SingletonSupplier<List<SeatsOfPerson>> seats;

    PageHeaderPerson(People people, CurrentUser currentUser, ObjectProvider<SeatsOfPerson> seats) {
        this.people = people;
        this.currentUser = currentUser;
        this.seats = SingletonSupplier.of(() -> seats.stream().toList());
    }

    @Override
    public Optional<Person> current() {
        return currentUser.get().kind() == ActingUser.Kind.PERSON
                ? Optional.of(people.current()).map(this::named)
                : Optional.empty();
    }

    private Person named(PersonView person) {
        if (person.organisation() != null) {
            return new Person(person.displayName(), List.of(OF_FIRM), true);
        }
        List<SeatsOfPerson.HeldSeat> held = seats.obtain().stream()
                .flatMap(it -> it.seatsOf(person.id()).stream())
                .toList();
        return new Person(
                person.displayName(),
                Stream.concat(person.roles().stream().map(Enum::name).sorted(), SeatRoles.of(held).stream())
                        .toList(),
                false);
    }
}
