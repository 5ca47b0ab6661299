package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Tally;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.ShownHand;
import org.jspecify.annotations.Nullable;

/** Writes the part of the minutes that lists how each seat voted on an agenda item, with its reasons and any show of hands. */
final class PointVotes {

    private final MinutesSources sources;
    private final AgendaPoint point;
    private final MinutesFormatter words;

    PointVotes(MinutesSources sources, AgendaPoint point, MinutesFormatter words) {
        this.sources = sources;
        this.point = point;
        this.words = words;
    }

    Part counted(Round voted) {
        Tally tally = voted.tally();
        ChoiceCount marked = voted.choice();
        if (remainsSealed(voted)) {
            return part(voted, List.of(), List.of(words.message("secret.destroyed")));
        }
        Choice choice = voted.item().choice();
        List<Fact> counts = marked == null
                ? Stream.of(Vote.values())
                        .map(vote -> fact(vote, choice, tally))
                        .toList()
                : Stream.concat(marks(marked), Stream.of(fact(Vote.ABSTAIN, choice, tally)))
                        .toList();
        List<Fact> facts = new ArrayList<>(counts);
        Voters voters = new Voters(sources, voted, words);
        for (Voters.Missing why : List.of(Voters.Missing.NOT_CAST, Voters.Missing.ABSENT, Voters.Missing.VACANT)) {
            int seats = (int) voted.roll().stream()
                    .filter(it -> it.mayVote() && !it.voted() && voters.missing(it) == why)
                    .count();
            if (seats > 0 || why == Voters.Missing.NOT_CAST) {
                facts.add(new Fact(words.message("vote." + why), SessionMinutes.number(seats)));
            }
        }
        return part(
                voted,
                facts,
                voted.secretGrounds().stream()
                        .map(it -> words.message("secret.grounds", MinutesFormatter.line(it)))
                        .toList());
    }

    /** Whether this is a secret vote that ended without a decision, so that its ballots were never opened. */
    static boolean remainsSealed(Round voted) {
        return voted.secret() && voted.countIsSealed();
    }

    private Part part(Round voted, List<Fact> facts, List<String> sentences) {
        Choice choice = voted.item().choice();
        return new Part(
                3,
                words.message("votes"),
                facts,
                sentences,
                words.table(
                        voted.roll().stream()
                                .map(seat -> List.of(
                                        seat.institution(),
                                        new Voters(sources, voted, words).name(seat),
                                        vote(voted, seat, choice),
                                        reasons(seat)))
                                .toList(),
                        "seat",
                        "voter",
                        "vote",
                        "grounds"));
    }

    /** Marking no option in an election is a blank vote, which is not the same as an abstention in Colombia. */
    private String label(Vote vote, @Nullable Choice choice) {
        return words.message(vote == Vote.ABSTAIN && choice != null ? "vote.BLANK" : "vote." + vote);
    }

    private Fact fact(Vote vote, @Nullable Choice choice, Tally tally) {
        return new Fact(label(vote, choice), SessionMinutes.number(tally.count(vote)));
    }

    private Stream<Fact> marks(ChoiceCount count) {
        return IntStream.rangeClosed(1, count.result().votes().size())
                .mapToObj(it -> new Fact(
                        count.withdrawn().contains(it)
                                ? words.message(
                                        "withdrawn", count.choice().option(it).name())
                                : count.choice().option(it).name(),
                        SessionMinutes.number(count.result().votes().get(it - 1))));
    }

    private String vote(Round voted, RollSeat seat, @Nullable Choice choice) {
        Ballot ballot = seat.counted();
        if (ballot != null) {
            String said = choice == null || ballot.chosen().isEmpty()
                    ? label(ballot.vote(), choice)
                    : choice.named(ballot.chosen());
            return sources.phoned(voted, seat)
                    .map(it -> words.message("by-phone", said, words.name(it.writtenBy()), words.moment(it.at())))
                    .orElseGet(() -> ballot.way() == Way.SILENCE
                            ? words.message("by-silence", said)
                            : hand(seat).isPresent() ? words.message("by-hand", said) : said);
        }
        return words.message("vote." + (seat.voted() ? "SECRET" : new Voters(sources, voted, words).missing(seat)));
    }

    private String reasons(RollSeat seat) {
        Ballot ballot = seat.counted();
        return ballot == null || ballot.grounds() == null ? "" : MinutesFormatter.line(ballot.grounds());
    }

    /** Returns the shown hand that counts as the seat's ballot. */
    private Optional<ShownHand> hand(RollSeat seat) {
        return point.hands().stream()
                .filter(it -> it.seat().equals(seat.seat()) && it.stands(seat.counted()))
                .findFirst();
    }

    /** Lists who recorded each shown hand, and any objection by the member. */
    Optional<Part> hands(Round voted) {
        List<String> lines = point.hands().stream()
                .map(it -> words.message(
                                "hand",
                                institution(it),
                                describeHand(it, voted),
                                words.name(it.recordedBy()),
                                words.hour(it.at()))
                        + objection(it)
                        + replaced(it, voted))
                .toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(words.part("hands", lines));
    }

    /** Describes what a hand voted for; several options are read from its ballot. */
    private String describeHand(ShownHand hand, Round voted) {
        Choice choice =
                Objects.requireNonNull(sources.items().get(point.item())).choice();
        if (choice == null) {
            return words.message("vote." + hand.vote());
        }
        return hand.option() != null
                ? choice.option(hand.option()).name()
                : voted.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .flatMap(it -> Stream.ofNullable(it.counted()))
                        .filter(it -> hand.stands(it) && !it.chosen().isEmpty())
                        .map(it -> choice.named(it.chosen()))
                        .findFirst()
                        .orElse(label(hand.vote(), choice));
    }

    private String institution(ShownHand hand) {
        return sources.session().seats().stream()
                .filter(it -> it.seat().equals(hand.seat()))
                .map(SessionSeat::institution)
                .findFirst()
                .orElse(words.message("nobody"));
    }

    /** Returns a note if the member later voted on a device, which is the vote that counts. */
    private String replaced(ShownHand hand, Round voted) {
        return voted.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .flatMap(it -> Stream.ofNullable(it.counted()))
                        .allMatch(hand::stands)
                ? ""
                : " " + words.message("hand.replaced");
    }

    private String objection(ShownHand hand) {
        return hand.objection() == null || hand.objectedAt() == null
                ? ""
                : " "
                        + words.message(
                                "hand.objection",
                                words.hour(hand.objectedAt()),
                                MinutesFormatter.line(hand.objection()));
    }
}
