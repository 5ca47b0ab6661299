package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.FirmNames;
import org.hito.identity.OpenToFirms;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.SeatsOfPerson.HeldSeat;
import org.hito.identity.person.FirmOfPerson;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the caller's own account, roles and seats. */
@RestController
@OpenToFirms
class MeApi {

    private final People people;
    private final ObjectProvider<SeatsOfPerson> seats;
    private final FirmOfPerson firms;

    MeApi(People people, ObjectProvider<SeatsOfPerson> seats, FirmOfPerson firms) {
        this.people = people;
        this.seats = seats;
        this.firms = firms;
    }

    /** @param firm for a firm's account, the only firm whose data it can see */
    record Me(
            UUID id,
            String username,
            String displayName,
            List<String> roles,
            List<Seat> seats,
            FirmNames.@Nullable Firm firm) {}

    record Seat(UUID id, UUID body, String name, String kind, String position) {}

    @GetMapping("/api/me")
    @Operation(summary = "Read your own account, roles and seats")
    Me me() {
        PersonView person = people.current();
        List<HeldSeat> held =
                seats.stream().flatMap(it -> it.seatsOf(person.id()).stream()).toList();
        List<String> roles = Stream.concat(
                        person.roles().stream().map(Enum::name).sorted(), SeatRoles.of(held).stream())
                .toList();
        return new Me(
                person.id(),
                person.username(),
                person.displayName(),
                roles,
                held.stream()
                        .map(it -> new Seat(it.seat(), it.body(), it.bodyName(), it.kind(), it.position()))
                        .toList(),
                firms.of(person));
    }
}
