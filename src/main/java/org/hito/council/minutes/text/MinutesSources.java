package org.hito.council.minutes.text;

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
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.council.rule.RuleMessage;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.council.session.attendance.Guest;
import org.jspecify.annotations.Nullable;

/**
 * The data from which the minutes of a session are generated.
 *
 * @param body with its current name and rule
 * @param items the matters on the agenda, by id
 * @param rounds the rounds voted at the session, by id
 * @param initiatives names by id
 * @param steps the outcomes still possible after each step, by round
 * @param conditions that the rounds set, by round
 * @param names of people by id
 * @param guests who attended for one agenda item
 * @param excused people who sent apologies
 * @param approvals matters that ask to approve minutes
 * @param phoned ballots that members gave by phone, by round
 * @param members the number of filled seats from each moment of the session on
 * @param titles translates generated titles into the language of the minutes
 * @param own does the same for the generated texts of the invitation
 */
public record MinutesSources(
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
        SessionTexts own) {

    /** Whether this is a written vote, which has no attendance. */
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

    String title(AgendaPoint point, MinutesFormatter formatter) {
        return MinutesFormatter.line(titles.say(point.title(), formatter.locale()));
    }

    /** The text that was put to the body, line by line. */
    List<String> question(Item item, MinutesFormatter formatter) {
        return FrozenText.lines(titles.say(item.text(), formatter.locale())).stream()
                .map(String::strip)
                .toList();
    }

    /** Returns the seat's vote if its member gave it by phone and another person recorded it. */
    Optional<PhonedVote> phoned(Round round, RollSeat seat) {
        return phoned.getOrDefault(round.id(), List.of()).stream()
                .filter(it -> it.seat().equals(seat.seat()))
                .findFirst();
    }

    /**
     * One step of a round, with the possible outcomes that its page showed then.
     *
     * @param what opened, ballot, recusal, claim, attendance, consent or objection
     * @param institution of the seat that acted, or null
     * @param by who acted, or null for the application
     * @param possible empty if the page showed nothing new
     */
    record Step(
            Instant at,
            String what,
            @Nullable String institution,
            @Nullable UUID by,
            List<RuleMessage> possible) {

        /** Whether a member objected to approval by consent. */
        boolean objects() {
            return what.equals(OBJECTION);
        }
    }

    static final String OBJECTION = "objection";

    record SetCondition(String text, LocalDate due, UUID owner) {}
}
