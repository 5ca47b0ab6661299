package org.hito.council.round.roll;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.item.Item;
import org.hito.council.rule.Choice;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Decides who can still be elected chair: a candidate needs a seat in the body and an active account that may vote. */
@Component
public class ChairCandidates {

    private final Bodies bodies;
    private final People people;
    private final CommunityCalendar calendar;

    ChairCandidates(Bodies bodies, People people, CommunityCalendar calendar) {
        this.bodies = bodies;
        this.people = people;
        this.calendar = calendar;
    }

    /** A candidate's name on the ballot. */
    public static String label(PersonView person, Seat seat) {
        return person.displayName() + " (" + seat.institution() + ")";
    }

    /** The members who can be candidates today, in the order of their seats. */
    public Map<Seat, PersonView> eligible(UUID body) {
        List<Seat> seats =
                bodies.seats(body).stream().filter(it -> it.holder() != null).toList();
        Map<UUID, PersonView> holders = people.all(
                seats.stream().map(Seat::holder).filter(Objects::nonNull).collect(Collectors.toSet()));
        Map<Seat, PersonView> eligible = new LinkedHashMap<>();
        for (Seat seat : seats) {
            PersonView holder = holders.get(seat.holder());
            if (holder != null && holder.enabled() && !holder.oversees()) {
                eligible.put(seat, holder);
            }
        }
        return eligible;
    }

    /** The numbers of the options that can no longer be elected. It is empty unless the item elects a chair. */
    public List<Integer> ineligible(Item item) {
        Choice choice = item.choice();
        if (choice == null || choice.chairFrom() == null) {
            return List.of();
        }
        Map<Seat, PersonView> eligible = eligible(item.body());
        return IntStream.rangeClosed(1, choice.options().size())
                .filter(it -> seatOf(item, choice.option(it), eligible).isEmpty())
                .boxed()
                .toList();
    }

    /** The seat that an eligible candidate holds today. */
    public Optional<Seat> seatOf(Item item, Choice.Option candidate) {
        return seatOf(item, candidate, eligible(item.body()));
    }

    private Optional<Seat> seatOf(Item item, Choice.Option candidate, Map<Seat, PersonView> eligible) {
        return eligible.entrySet().stream()
                .filter(it -> candidate.person() == null
                        ? hasSameHolder(item, candidate, it.getKey(), it.getValue())
                        : it.getValue().id().equals(candidate.person()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Format 10 stored only a candidate's seat and name. A holder with another name is still the candidate if the tenure began before the
     * first proposal.
     */
    private boolean hasSameHolder(Item item, Choice.Option candidate, Seat seat, PersonView holder) {
        LocalDate since = seat.since();
        boolean heldBefore =
                item.submission() == 1 && since != null && since.isBefore(calendar.dayOf(item.submittedAt()));
        return seat.id().equals(candidate.seat())
                && (heldBefore || label(holder, seat).equals(candidate.name()));
    }
}
