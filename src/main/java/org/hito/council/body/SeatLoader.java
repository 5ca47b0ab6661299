package org.hito.council.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.EditField;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads the council seat that a command changes, and checks whether a person is eligible to hold a seat. */
@Component
class SeatLoader implements SubjectLoader<SeatContext> {

    private final BodyTable table;
    private final People people;
    private final CommunityCalendar calendar;

    SeatLoader(BodyTable table, People people, CommunityCalendar calendar) {
        this.table = table;
        this.people = people;
        this.calendar = calendar;
    }

    @Override
    public SeatContext find(Target target) {
        return in(table.get(Ids.of(target.text("id")), calendar.today()), target);
    }

    /** Locks the body, so that all changes to its seats wait for each other. */
    @Override
    public SeatContext lock(Target target) {
        return in(table.lock(Ids.of(target.text("id")), calendar.today()), target);
    }

    @Override
    public String title(SeatContext context) {
        return context.seat().institution() + " · " + context.body().name();
    }

    @Override
    public String page(SeatContext context) {
        return "/bodies/" + context.body().id();
    }

    private SeatContext in(Body body, Target target) {
        LocalDate today = calendar.today();
        Seat seat = table.seat(Ids.of(target.text("seat")), today)
                .filter(it -> it.body().equals(body.id()))
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        return new SeatContext(seat, body, today);
    }

    /** Locks the body of a seat that is known only by its id. */
    SeatContext locked(UUID seatId) {
        LocalDate today = calendar.today();
        Seat seat = table.seat(seatId, today).orElseThrow(() -> new NotFound("problem.seat-not-found"));
        return new SeatContext(seat, table.lock(seat.body(), today), today);
    }

    /** Finds a person by user name, by id, or by a display name that only one person has. */
    UUID person(@Nullable String sent) {
        String typed = RequiredFields.text(sent, "person");
        return people.findByUsername(typed)
                .or(() -> named(typed))
                .orElseThrow(() -> new BadInput("problem.person-unknown"))
                .id();
    }

    private Optional<PersonView> named(String typed) {
        String name = NameNormaliser.of(typed);
        List<PersonView> all = people.enabled().stream()
                .filter(it -> NameNormaliser.of(it.displayName()).equals(name)
                        || it.id().toString().equals(typed))
                .toList();
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** Administrators, auditors and firm accounts cannot hold a seat, and a tenure cannot begin in the future. */
    void mustBeEligible(UUID id, LocalDate since, LocalDate today) {
        PersonView person = people.find(id).orElseThrow(() -> new BadInput("problem.person-unknown"));
        if (person.erased()) {
            throw new StateConflict("problem.person-erased");
        }
        if (person.oversees()) {
            throw new StateConflict("problem.never-votes", person.displayName());
        }
        if (person.organisation() != null) {
            throw new StateConflict("problem.firm-account-has-no-seat", person.displayName());
        }
        if (since.isAfter(today)) {
            throw new BadInput("problem.tenure-in-future");
        }
    }

    /** @param alreadyHere whether the person is already this seat's holder or substitute in the other capacity */
    void mustHaveNoSeat(UUID person, SeatContext locked, boolean alreadyHere) {
        boolean elsewhere = table.seats(locked.body().id(), locked.today()).stream()
                .filter(other -> !other.id().equals(locked.seat().id()))
                .anyMatch(other -> other.heldBy(person) || other.hasSubstitute(person));
        if (alreadyHere || elsewhere) {
            throw StateConflict.harmless("problem.person-has-seat");
        }
    }

    /** The form field that names an occupant of a seat. */
    EditField personField(@Nullable UUID occupant) {
        return new EditField(
                "person",
                "council.seat.person",
                Optional.ofNullable(occupant)
                        .flatMap(people::find)
                        .map(PersonView::username)
                        .orElse(null),
                it -> people.findByUsername(it).map(PersonView::displayName).orElse(it));
    }
}
