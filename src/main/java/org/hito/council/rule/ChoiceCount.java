package org.hito.council.rule;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.council.rule.ChoicePolicy.Marks;
import org.hito.council.rule.ChoicePolicy.Result;

/**
 * The count, at one moment, of a council election or of a vote among several options. Any ballot may change the
 * winners, so the result is never treated as certain until everyone has voted.
 *
 * @param withdrawn the numbers of the candidates who left the ballot
 * @param tally the equivalent ordinary tally: approved if anything was chosen, otherwise returned
 */
public record ChoiceCount(Choice choice, List<Integer> withdrawn, Result result, Tally tally) {

    private static final ChoicePolicy POLICY = new ChoicePolicy();

    /** @param counted the ballots counted by the rule of the body, with a marked one in favour and a blank one as an abstention */
    public static ChoiceCount of(
            Choice choice, List<Integer> withdrawn, CouncilRule rule, Tally counted, Collection<Marks> ballots) {
        int base = rule.majorityBase(counted);
        Result result = POLICY.count(choice, withdrawn, rule.threshold(), base, ballots);
        return new ChoiceCount(choice, withdrawn, result, toTally(choice, result, counted));
    }

    private static Tally toTally(Choice choice, Result result, Tally counted) {
        List<RuleMessage> reasons = new ArrayList<>(counted.reasons().subList(0, 1));
        if (counted.cast() > 0) {
            reasons.add(RuleMessage.of("council.choice.so-far", votes(choice, result)));
        }
        if (counted.quorum()) {
            reasons.add(
                    result.chosen().isEmpty()
                            ? RuleMessage.of("council.choice.now.none")
                            : RuleMessage.of("council.choice.now", choice.named(result.chosen())));
        }
        return new Tally(
                counted.seats(),
                counted.present(),
                counted.cast(),
                counted.valid(),
                counted.votes(),
                counted.quorumNeeded(),
                counted.byPresence(),
                counted.quorum(),
                counted.quorumPossible(),
                counted.quorum() ? result.chosen().isEmpty() ? Outcome.RETURNED : Outcome.APPROVED : null,
                counted.quorum() && counted.uncast() == 0,
                List.of(),
                List.copyOf(reasons));
    }

    /** The names of the winning options, most votes first; empty without a quorum. */
    public List<String> chosen() {
        return tally.outcome() == Outcome.APPROVED ? choice.names(result.chosen()) : List.of();
    }

    /**
     * The elected chair of the body.
     *
     * @param from the first day named in the matter, but never before the day after the decision
     */
    public record Chair(Choice.Option candidate, LocalDate from) {

        public String name() {
            return candidate.name();
        }
    }

    /** Returns empty if nobody was chosen or this is not an election of the chair. */
    public Optional<Chair> chair(LocalDate decided) {
        LocalDate named = choice.chairFrom();
        if (named == null || tally.outcome() != Outcome.APPROVED) {
            return Optional.empty();
        }
        Choice.Option elected = choice.option(result.chosen().get(0));
        LocalDate first = decided.plusDays(1);
        return Optional.ofNullable(elected.seat()).map(it -> new Chair(elected, named.isBefore(first) ? first : named));
    }

    public boolean isChosen(int option) {
        return tally.outcome() == Outcome.APPROVED && result.chosen().contains(option);
    }

    /** The sentences of a round that closes with this count. */
    public List<RuleMessage> verdict() {
        if (tally.outcome() == null) {
            return tally.verdict();
        }
        List<RuleMessage> reasons = new ArrayList<>();
        reasons.add(
                result.chosen().isEmpty()
                        ? RuleMessage.of("council.choice.none")
                        : RuleMessage.of("council.choice.chosen", choice.named(result.chosen())));
        Priorities priorities = result.priorities();
        if (priorities != null) {
            reasons.addAll(priorities.sentences(choice));
        }
        if (priorities == null && !withdrawn.isEmpty()) {
            reasons.add(RuleMessage.of("council.choice.withdrawn", choice.named(withdrawn)));
        }
        if (priorities == null && !result.tied().isEmpty()) {
            reasons.add(RuleMessage.of("council.choice.tied", choice.named(result.tied())));
        }
        reasons.add(RuleMessage.of(
                "council.choice.votes", votes(choice, result), tally.count(Vote.ABSTAIN), tally.uncast()));
        return reasons;
    }

    private static String votes(Choice choice, Result result) {
        return IntStream.rangeClosed(1, result.votes().size())
                .mapToObj(it -> choice.option(it).name() + " " + result.votes().get(it - 1))
                .collect(Collectors.joining("; "));
    }
}
