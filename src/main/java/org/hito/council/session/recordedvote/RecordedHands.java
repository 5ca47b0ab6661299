package org.hito.council.session.recordedvote;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.Ballot;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.rule.Choice;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.SessionReader;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.ShownHand;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the counted votes of a session that one person recorded for another. Callers check access. */
@Component
public class RecordedHands {

    public record Hand(UUID person, Round round, Ballot ballot, UUID recordedBy) {

        /** The names of the marked options; null for a yes-or-no matter. */
        public @Nullable List<String> chosen() {
            Choice choice = round.item().choice();
            return choice == null ? null : choice.names(ballot.chosen());
        }
    }

    private final SessionReader sessions;
    private final RoundList rounds;
    private final Objections objections;
    private final Clock clock;
    private final CurrentUser currentUser;

    RecordedHands(
            SessionReader sessions, RoundList rounds, Objections objections, Clock clock, CurrentUser currentUser) {
        this.sessions = sessions;
        this.rounds = rounds;
        this.objections = objections;
        this.clock = clock;
        this.currentUser = currentUser;
    }

    public List<Hand> of(UUID session, UUID person) {
        return all(sessions.of(session)).stream()
                .filter(it -> it.person().equals(person))
                .toList();
    }

    /** Those to which the current user can still object, once the session has ended. */
    public List<Hand> mine(Session session) {
        return session.status() == SessionStatus.CLOSED ? open(session, currentUser.person()) : List.of();
    }

    /** Those to which the person can still object. */
    List<Hand> open(Session session, UUID person) {
        return all(session).stream()
                .filter(it -> it.person().equals(person)
                        && objections
                                .latePermission(it.round(), person, clock.instant())
                                .isGranted())
                .toList();
    }

    /** In the order of the agenda. */
    List<Hand> all(Session session) {
        List<AgendaPoint> points = session.agenda().stream()
                .filter(it -> it.round() != null && !it.hands().isEmpty())
                .toList();
        Map<UUID, Round> voted = rounds
                .all(points.stream().map(AgendaPoint::round).toList())
                .stream()
                .collect(Collectors.toMap(Round::id, it -> it));
        return points.stream()
                .flatMap(point -> point.hands().stream()
                        .flatMap(it -> counted(it, Objects.requireNonNull(voted.get(point.round())))))
                .toList();
    }

    private static Stream<Hand> counted(ShownHand hand, Round round) {
        return round.roll().stream()
                .filter(it -> it.seat().equals(hand.seat()))
                .flatMap(it -> Stream.ofNullable(it.counted()))
                .filter(it -> hand.stillCounts(it) && !it.person().equals(hand.recordedBy()))
                .map(it -> new Hand(it.person(), round, it, hand.recordedBy()));
    }
}
