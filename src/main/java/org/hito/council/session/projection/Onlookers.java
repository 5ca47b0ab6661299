package org.hito.council.session.projection;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundAccess;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.attendance.GuestsAndApologies;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.springframework.stereotype.Component;

/** Finds the people in the room who may not see an agenda point until the chair rules on them. */
@Component
public class Onlookers {

    /**
     * A guest of the session, or a present member who is recused from the point. Nobody records when a guest comes or goes.
     *
     * @param visit changes when a member is recorded as leaving and coming back, so that the chair is asked again
     */
    public record Onlooker(String visit, String name, Kind kind) {}

    public enum Kind {
        RECUSED,
        GUEST,
        GUEST_OF_ANOTHER_POINT
    }

    private final GuestsAndApologies guests;
    private final RoundAccess rounds;
    private final People people;
    private final ProjectionTable projection;

    Onlookers(GuestsAndApologies guests, RoundAccess rounds, People people, ProjectionTable projection) {
        this.guests = guests;
        this.rounds = rounds;
        this.people = people;
        this.projection = projection;
    }

    public List<Onlooker> uncleared(Session session, AgendaPoint point) {
        List<Onlooker> all = new ArrayList<>();
        for (SessionSeat seat : session.seats()) {
            UUID person = seat.person();
            if (seat.present() && person != null && rounds.isRecused(person, point.item())) {
                String name = people.find(person).map(PersonView::displayName).orElse(seat.institution());
                all.add(new Onlooker(person + " " + seat.attendancePeriods().size(), name, Kind.RECUSED));
            }
        }
        guests.guests(session.id())
                .forEach(it -> all.add(new Onlooker(
                        it.id().toString(),
                        it.name(),
                        it.number() == point.number() ? Kind.GUEST : Kind.GUEST_OF_ANOTHER_POINT)));
        if (!all.isEmpty()) {
            List<String> cleared = projection.cleared(session.id(), point.number());
            all.removeIf(it -> cleared.contains(it.visit()));
        }
        return all;
    }

    /** Whether anybody who may not see the point could come in, whatever the chair has ruled. */
    public boolean mayComeIn(Session session, AgendaPoint point) {
        return !guests.guests(session.id()).isEmpty()
                || session.seats().stream()
                        .flatMap(it -> Stream.of(it.holder(), it.substitute()))
                        .anyMatch(it -> it != null && rounds.isRecused(it, point.item()));
    }

    public static String names(List<Onlooker> onlookers) {
        return onlookers.stream().map(Onlooker::name).collect(Collectors.joining("; "));
    }
}
