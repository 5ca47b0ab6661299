package org.hito.council.minutes.text;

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
    private final MinutesFormatter formatter;

    PointVotes(MinutesSources sources, AgendaPoint point, MinutesFormatter formatter) {
        this.sources = sources;
        this.point = point;
        this.formatter = formatter;
    }

    Part counted(Round voted) {
        Tally tally = voted.tally();
        ChoiceCount marked = voted.choice();
        if (remainsSealed(voted)) {
            return part(voted, List.of(), List.of(formatter.message("secret.destroyed")));
        }
        Choice choice = voted.item().choice();
        List<Fact> counts = marked == null
                ? Stream.of(Vote.values())
                        .map(vote -> fact(vote, choice, tally))
                        .toList()
                : Stream.concat(marks(marked), Stream.of(fact(Vote.ABSTAIN, choice, tally)))
                        .toList();
        List<Fact> facts = new ArrayList<>(counts);
        MinutesVoterNames minutesVoterNames = new MinutesVoterNames(sources, voted, formatter);
        for (MinutesVoterNames.Missing why : List.of(
                MinutesVoterNames.Missing.NOT_CAST,
                MinutesVoterNames.Missing.ABSENT,
                MinutesVoterNames.Missing.VACANT)) {
            int seats = (int) voted.roll().stream()
                    .filter(it -> it.mayVote() && !it.voted() && minutesVoterNames.missing(it) == why)
                    .count();
            if (seats > 0 || why == MinutesVoterNames.Missing.NOT_CAST) {
                facts.add(new Fact(formatter.message("vote." + why), SessionMinutes.number(seats)));
            }
        }
        return part(
                voted,
                facts,
                voted.secretGrounds().stream()
                        .map(it -> formatter.message("secret.grounds", MinutesFormatter.line(it)))
                        .toList());
    }

    /** Whether this is a secret vote that ended without a decision, so that its ballots were never opened. */
    static boolean remainsSealed(Round voted) {
        return voted.secret() && voted.secrecy().countIsSealed();
    }

    private Part part(Round voted, List<Fact> facts, List<String> sentences) {
        Choice choice = voted.item().choice();
        return new Part(
                3,
                formatter.message("votes"),
                facts,
                sentences,
                formatter.table(
                        voted.roll().stream()
                                .map(seat -> List.of(
                                        seat.institution(),
                                        new MinutesVoterNames(sources, voted, formatter).name(seat),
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
        return formatter.message(vote == Vote.ABSTAIN && choice != null ? "vote.BLANK" : "vote." + vote);
    }

    private Fact fact(Vote vote, @Nullable Choice choice, Tally tally) {
        return new Fact(label(vote, choice), SessionMinutes.number(tally.count(vote)));
    }

    private Stream<Fact> marks(ChoiceCount count) {
        return IntStream.rangeClosed(1, count.result().votes().size())
                .mapToObj(it -> new Fact(
                        count.withdrawn().contains(it)
                                ? formatter.message(
                                        "withdrawn", count.choice().option(it).name())
                                : count.choice().option(it).name(),
                        SessionMinutes.number(count.result().votes().get(it - 1))));
    }

    private String vote(Round voted, RollSeat seat, @Nullable Choice choice) {
        Ballot ballot = seat.counted();
        if (ballot != null) {
            String choiceText = choice == null || ballot.chosen().isEmpty()
                    ? label(ballot.vote(), choice)
                    : choice.named(ballot.chosen());
            return sources.phoned(voted, seat)
                    .map(it -> formatter.message(
                            "by-phone", choiceText, formatter.name(it.writtenBy()), formatter.moment(it.at())))
                    .orElseGet(() -> ballot.way() == Way.SILENCE
                            ? formatter.message("by-silence", choiceText)
                            : hand(seat).isPresent() ? formatter.message("by-hand", choiceText) : choiceText);
        }
        return formatter.message(
                "vote." + (seat.voted() ? "SECRET" : new MinutesVoterNames(sources, voted, formatter).missing(seat)));
    }

    private String reasons(RollSeat seat) {
        Ballot ballot = seat.counted();
        return ballot == null || ballot.grounds() == null ? "" : MinutesFormatter.line(ballot.grounds());
    }

    /** Returns the shown hand that counts as the seat's ballot. */
    private Optional<ShownHand> hand(RollSeat seat) {
        return point.hands().stream()
                .filter(it -> it.seat().equals(seat.seat()) && it.stillCounts(seat.counted()))
                .findFirst();
    }

    /** Lists who recorded each shown hand. {@link VoteStatements} has the objections. */
    Optional<Part> hands(Round voted) {
        List<String> lines = point.hands().stream()
                .map(it -> formatter.message(
                                "hand",
                                institution(it),
                                describeHand(it, voted),
                                formatter.name(it.recordedBy()),
                                formatter.hour(it.at()))
                        + replaced(it, voted))
                .toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(formatter.part("hands", lines));
    }

    /** Describes what a hand voted for; several options are read from its ballot. */
    private String describeHand(ShownHand hand, Round voted) {
        Choice choice =
                Objects.requireNonNull(sources.items().get(point.item())).choice();
        if (choice == null) {
            return formatter.message("vote." + hand.vote());
        }
        return hand.option() != null
                ? choice.option(hand.option()).name()
                : voted.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .flatMap(it -> Stream.ofNullable(it.counted()))
                        .filter(it -> hand.stillCounts(it) && !it.chosen().isEmpty())
                        .map(it -> choice.named(it.chosen()))
                        .findFirst()
                        .orElse(label(hand.vote(), choice));
    }

    private String institution(ShownHand hand) {
        return sources.session().seats().stream()
                .filter(it -> it.seat().equals(hand.seat()))
                .map(SessionSeat::institution)
                .findFirst()
                .orElse(formatter.message("nobody"));
    }

    /** Returns a note if the member later voted on a device, which is the vote that counts. */
    private String replaced(ShownHand hand, Round voted) {
        return voted.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .flatMap(it -> Stream.ofNullable(it.counted()))
                        .allMatch(hand::stillCounts)
                ? ""
                : " " + formatter.message("hand.replaced");
    }
}
