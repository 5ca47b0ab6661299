package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesSources.Step;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.Condition;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;

/**
 * Writes the sentences of the minutes on what individual members did in a vote, such as their objections and reasons. It
 * repeats no count, and never links a secret ballot to a person.
 */
final class VoteStatements {

    private final MinutesSources sources;
    private final Round round;
    private final Voters voters;
    private final MinutesFormatter words;

    VoteStatements(MinutesSources sources, Round round, MinutesFormatter words) {
        this.sources = sources;
        this.round = round;
        this.voters = new Voters(sources, round, words);
        this.words = words;
    }

    List<String> write() {
        return Stream.of(
                        Stream.of(Stream.concat(positions(), nonVoters()).collect(Collectors.joining(" "))),
                        round.roll().stream().flatMap(this::seatChange),
                        round.roll().stream().flatMap(this::conflicts),
                        objections(),
                        reasons(),
                        conditionsNotAdopted())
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
                        it -> !it.voted() && voters.missing(it) == Voters.Missing.NOT_CAST,
                        "");
    }

    private Stream<String> seatChange(RollSeat seat) {
        if (seat.vacated()) {
            return Stream.of(words.message("seat.vacated", seat.institution()));
        }
        return Stream.ofNullable(seat.predecessor())
                .map(it ->
                        words.message("seat.replaced", seat.institution(), words.name(it), words.name(seat.holder())));
    }

    private Stream<String> conflicts(RollSeat seat) {
        return Stream.concat(
                seat.claims().stream().map(it -> claim(seat, it)),
                Stream.ofNullable(seat.recusal()).map(it -> recusal(seat, it)));
    }

    private String recusal(RollSeat seat, RollSeat.Recusal recusal) {
        List<String> sentences = new ArrayList<>();
        sentences.add(words.message("recused." + recusal.kind(), voters.name(seat), seat.institution()));
        if (recusal.grounds() != null
                && seat.claims().stream().noneMatch(it -> it.grounds().equals(recusal.grounds()))) {
            sentences.add(words.message("grounds", words.quote(recusal.grounds())));
        }
        voters.attendingSubstitute(seat)
                .ifPresent(it -> sentences.add(words.message("recused.substitute", words.name(it))));
        if (seat.hasCast()) {
            sentences.add(words.message("recusal.withdrawn"));
        }
        return String.join(" ", sentences);
    }

    private String claim(RollSeat seat, RecusalClaim claim) {
        RecusalClaim.Ruling ruling = claim.ruling();
        String result = ruling == null
                ? words.message("claim.pending")
                : words.message(
                        ruling.upheld() ? "claim.upheld" : "claim.dismissed",
                        words.name(ruling.by()),
                        MinutesFormatter.sentence(ruling.reasons()));
        return words.message(
                        "claim",
                        words.name(claim.claimedBy()),
                        seat.institution(),
                        MinutesFormatter.sentence(claim.grounds()))
                + " " + result;
    }

    private Stream<String> objections() {
        Stream<String> toConsent = sources.steps().getOrDefault(round.id(), List.of()).stream()
                .filter(Step::objects)
                .map(it -> words.message(
                        "objected", words.hour(it.at()), words.name(it.by()), Objects.toString(it.institution(), "")));
        Stream<String> toHands = sources.session().agenda().stream()
                .filter(it -> round.id().equals(it.round()))
                .flatMap(it -> it.hands().stream())
                .filter(it -> it.objection() != null)
                .flatMap(hand -> named(
                        "objected.hand",
                        it -> it.seat().equals(hand.seat()),
                        MinutesFormatter.sentence(Objects.requireNonNull(hand.objection()))));
        return Stream.concat(toConsent, toHands);
    }

    /** The reasons of those who did not approve. The voting log has the others. */
    private Stream<String> reasons() {
        Predicate<Ballot> dissents = it -> it.vote() != Vote.APPROVE && it.vote() != Vote.APPROVE_WITH_CONDITIONS;
        return ballots()
                .filter(dissents)
                .flatMap(it -> Stream.ofNullable(it.grounds()))
                .distinct()
                .flatMap(grounds ->
                        named("reasons", cast(dissents.and(it -> grounds.equals(it.grounds()))), words.quote(grounds)));
    }

    private Stream<String> conditionsNotAdopted() {
        if (round.end().outcome() == Outcome.APPROVED_WITH_CONDITIONS) {
            return Stream.empty();
        }
        if (round.secret()) {
            return Stream.ofNullable(round.secretVotes())
                    .flatMap(List::stream)
                    .flatMap(it -> it.conditions().stream())
                    .map(it -> words.message("proposed.secret", describe(it)))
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
        return words.message(
                "proposed.condition", MinutesFormatter.sentence(condition.text()), words.day(condition.due()));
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
                        ? words.message("phoned", voters.name(it))
                        : voters.name(it))
                .toList();
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(words.message(key, names.size(), words.list(names), detail));
    }
}
