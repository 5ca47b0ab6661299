package org.hito.council.minutes.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.minutes.text.MinutesSources.Step;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.Condition;
import org.hito.council.round.Dispute;
import org.hito.council.round.Objection;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.council.session.ShownHand;

/**
 * Writes the sentences of the minutes on what individual members did in a vote, such as their objections and reasons. It
 * repeats no count, and never links a secret ballot to a person.
 */
final class VoteStatements {

    private final MinutesSources sources;
    private final Round round;
    private final MinutesVoterNames minutesVoterNames;
    private final MinutesFormatter formatter;

    VoteStatements(MinutesSources sources, Round round, MinutesFormatter formatter) {
        this.sources = sources;
        this.round = round;
        this.minutesVoterNames = new MinutesVoterNames(sources, round, formatter);
        this.formatter = formatter;
    }

    List<String> write() {
        return Stream.of(
                        Stream.of(Stream.concat(positions(), nonVoters()).collect(Collectors.joining(" "))),
                        round.roll().stream().flatMap(this::seatChange),
                        round.roll().stream().flatMap(this::conflicts),
                        objections(),
                        dispute(),
                        round.secrecy().ballotsAreShown()
                                ? Stream.concat(reasons(), conditionsNotAdopted())
                                : Stream.<String>empty())
                .flatMap(it -> it)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private Stream<String> positions() {
        if (round.end().outcome() == null) {
            return Stream.empty();
        }
        if (round.secret()) {
            return sources.written() ? named("voted.SECRET", RollSeat::voted, "") : Stream.empty();
        }
        Choice choice = round.item().choice();
        if (choice == null) {
            return Stream.concat(
                    Stream.of(Vote.values())
                            .flatMap(vote -> named(
                                    "voted." + vote, cast(it -> it.vote() == vote && it.way() != Way.SILENCE), "")),
                    named("voted.SILENCE", cast(it -> it.way() == Way.SILENCE), ""));
        }
        return Stream.concat(
                IntStream.rangeClosed(1, choice.options().size())
                        .boxed()
                        .flatMap(option -> named(
                                "voted.option",
                                cast(it -> it.chosen().contains(option)),
                                choice.option(option).name())),
                named("voted.BLANK", cast(it -> it.chosen().isEmpty()), ""));
    }

    private Stream<String> nonVoters() {
        return round.end().outcome() == null && round.tally().cast() == 0
                ? Stream.empty()
                : named(
                        sources.written() ? "voted.not" : "voted.not.present",
                        it -> !it.voted() && minutesVoterNames.missing(it) == MinutesVoterNames.Missing.NOT_CAST,
                        "");
    }

    private Stream<String> seatChange(RollSeat seat) {
        if (seat.vacated()) {
            return Stream.of(formatter.message("seat.vacated", seat.institution()));
        }
        return Stream.ofNullable(seat.predecessor())
                .map(it -> formatter.message(
                        "seat.replaced", seat.institution(), formatter.name(it), formatter.name(seat.holder())));
    }

    private Stream<String> conflicts(RollSeat seat) {
        return Stream.concat(
                seat.claims().stream().map(it -> claim(seat, it)),
                Stream.ofNullable(seat.recusal()).map(it -> recusal(seat, it)));
    }

    private String recusal(RollSeat seat, RollSeat.Recusal recusal) {
        List<String> sentences = new ArrayList<>();
        sentences.add(formatter.message("recused." + recusal.kind(), minutesVoterNames.name(seat), seat.institution()));
        if (recusal.grounds() != null
                && seat.claims().stream().noneMatch(it -> it.grounds().equals(recusal.grounds()))) {
            sentences.add(formatter.message("grounds", formatter.quote(recusal.grounds())));
        }
        minutesVoterNames
                .attendingSubstitute(seat)
                .ifPresent(it -> sentences.add(formatter.message("recused.substitute", formatter.name(it))));
        if (seat.hasCast()) {
            sentences.add(formatter.message("recusal.withdrawn"));
        }
        return String.join(" ", sentences);
    }

    private String claim(RollSeat seat, RecusalClaim claim) {
        RecusalClaim.Ruling ruling = claim.ruling();
        String result = ruling == null
                ? formatter.message("claim.pending")
                : formatter.message(
                        ruling.upheld() ? "claim.upheld" : "claim.dismissed",
                        formatter.name(ruling.by()),
                        MinutesFormatter.sentence(ruling.reasons()));
        return formatter.message(
                        "claim",
                        formatter.name(claim.claimedBy()),
                        seat.institution(),
                        MinutesFormatter.sentence(claim.grounds()))
                + " " + result;
    }

    private Stream<String> objections() {
        return sources.steps().getOrDefault(round.id(), List.of()).stream()
                .filter(Step::objects)
                .map(it -> formatter.message(
                        "objected",
                        formatter.hour(it.at()),
                        formatter.name(it.by()),
                        Objects.toString(it.institution(), "")));
    }

    /** Every objection to a recorded vote with what came of it, and what depends on the votes that are still disputed. */
    private Stream<String> dispute() {
        return Stream.concat(
                round.objections().stream().map(this::objection),
                formatter
                        .reasons(Dispute.of(round).map(Dispute::sentence).stream()
                                .toList())
                        .stream());
    }

    private String objection(Objection objection) {
        boolean toHand = !objection.late() && round.call().inSession();
        return formatter.message(
                        toHand ? "objected.hand" : objection.late() ? "objected.late" : "objected.phone",
                        formatter.name(objection.person()),
                        round.seat(objection.seat()).institution(),
                        toHand ? formatter.hour(objection.at()) : formatter.moment(objection.at()),
                        MinutesFormatter.sentence(objection.grounds()))
                + " " + formatter.message("objected.then." + consequence(objection));
    }

    private String consequence(Objection objection) {
        if (objection.late()) {
            return "closed";
        }
        Ballot counted = round.seat(objection.seat()).counted();
        if (counted == null || !counted.person().equals(objection.person())) {
            return "no-vote";
        }
        ShownHand hand = sources.session().agenda().stream()
                .filter(it -> round.id().equals(it.round()))
                .flatMap(it -> it.hands().stream())
                .filter(it -> it.seat().equals(objection.seat()) && it.stillCounts(counted))
                .findFirst()
                .orElse(null);
        if (hand == null) {
            return "own-vote";
        }
        // Recording a hand again clears its objection.
        if (objection.grounds().equals(hand.objection())) {
            return "kept";
        }
        return objection.standing() ? "same-vote" : "corrected";
    }

    /** The reasons of those who did not approve. The voting log has the others. */
    private Stream<String> reasons() {
        Predicate<Ballot> dissents = it -> it.vote() != Vote.APPROVE && it.vote() != Vote.APPROVE_WITH_CONDITIONS;
        return ballots()
                .filter(dissents)
                .flatMap(it -> Stream.ofNullable(it.grounds()))
                .distinct()
                .flatMap(grounds -> named(
                        "reasons", cast(dissents.and(it -> grounds.equals(it.grounds()))), formatter.quote(grounds)));
    }

    private Stream<String> conditionsNotAdopted() {
        if (round.end().outcome() == Outcome.APPROVED_WITH_CONDITIONS) {
            return Stream.empty();
        }
        if (round.secret()) {
            return Stream.ofNullable(round.secretVotes())
                    .flatMap(List::stream)
                    .flatMap(it -> it.conditions().stream())
                    .map(it -> formatter.message("proposed.secret", describe(it)))
                    .distinct()
                    .sorted();
        }
        return ballots()
                .flatMap(it -> it.conditions().stream())
                .distinct()
                .flatMap(condition ->
                        named("proposed", cast(it -> it.conditions().contains(condition)), describe(condition)));
    }

    private String describe(Condition condition) {
        return formatter.message(
                "proposed.condition", MinutesFormatter.sentence(condition.text()), formatter.day(condition.due()));
    }

    private Stream<Ballot> ballots() {
        return round.roll().stream().flatMap(it -> Stream.ofNullable(it.counted()));
    }

    private static Predicate<RollSeat> cast(Predicate<Ballot> test) {
        return seat -> Optional.ofNullable(seat.counted()).filter(test).isPresent();
    }

    /** One sentence about the matching seats, or none if there are none. */
    private Stream<String> named(String key, Predicate<RollSeat> seats, String detail) {
        List<String> names = round.roll().stream()
                .filter(seats)
                .map(it -> sources.phoned(round, it).isPresent()
                        ? formatter.message("phoned", minutesVoterNames.name(it))
                        : minutesVoterNames.name(it))
                .toList();
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(formatter.message(key, names.size(), formatter.list(names), detail));
    }
}
