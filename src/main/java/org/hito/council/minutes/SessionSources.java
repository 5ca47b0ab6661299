package org.hito.council.minutes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Body;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.PhonedVotes.PhonedVote;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Reason;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Guest;
import org.hito.council.session.OwnWords;
import org.hito.council.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * All that the minutes of a session are written from.
 *
 * @param body with its current name and rule
 * @param items by id, those of the agenda
 * @param rounds by id, those voted at the session
 * @param initiatives names by id
 * @param steps what was still possible at each moment, by round
 * @param conditions that the rounds set, by round
 * @param names of people by id
 * @param guests who came for one point
 * @param excused people who sent apologies
 * @param approvals items that ask to approve minutes
 * @param phoned ballots that a member gave by phone, by round
 * @param members the number of filled seats from each moment of the session on
 * @param titles says what the application composed in the language of the text
 * @param own the same for how a session was convened
 */
record SessionSources(
        Session session,
        Body body,
        Map<UUID, Item> items,
        Map<UUID, Round> rounds,
        Map<UUID, String> initiatives,
        Map<UUID, List<Step>> steps,
        Map<UUID, List<SetCondition>> conditions,
        Map<UUID, String> names,
        List<Guest> guests,
        Set<UUID> excused,
        Set<UUID> approvals,
        Map<UUID, List<PhonedVote>> phoned,
        NavigableMap<Instant, Integer> members,
        ItemTitles titles,
        OwnWords own) {

    /** A vote in writing, at which nobody had to be. */
    boolean written() {
        return session.seats().isEmpty();
    }

    Optional<Round> round(AgendaPoint point) {
        return Optional.ofNullable(point.round()).map(rounds::get);
    }

    /** In the order of the agenda. */
    Stream<Round> votes() {
        return session.agenda().stream().flatMap(it -> round(it).stream());
    }

    String title(AgendaPoint point, Wording words) {
        return Wording.line(titles.say(point.title(), words.locale()));
    }

    /** The text that was put to the body, line by line. */
    List<String> question(Item item, Wording words) {
        return FrozenText.lines(titles.say(item.text(), words.locale())).stream()
                .map(String::strip)
                .toList();
    }

    /** The vote of that seat, if its member gave it by phone and somebody else wrote it down. */
    Optional<PhonedVote> phoned(Round round, RollSeat seat) {
        return phoned.getOrDefault(round.id(), List.of()).stream()
                .filter(it -> it.seat().equals(seat.seat()))
                .findFirst();
    }

    /**
     * What the page said of a round at one moment.
     *
     * @param what opened, ballot, recusal, claim, attendance, consent or objection
     * @param institution of the seat that did it, or null
     * @param by who did it, or null for the application
     * @param possible nothing where the page said no more than before
     */
    record Step(Instant at, String what, @Nullable String institution, @Nullable UUID by, List<Reason> possible) {

        /** Somebody did not want the point to be carried without a vote. */
        boolean objects() {
            return what.equals(OBJECTION);
        }
    }

    static final String OBJECTION = "objection";

    record SetCondition(String text, LocalDate due, UUID owner) {}
}
