package org.hito.council.minutes.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.item.ItemKind;
import org.hito.council.round.EndedBy;
import org.hito.council.round.PresenceQuorum;
import org.hito.council.round.Round;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Priorities;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.Tally;
import org.hito.council.rule.Vote;
import org.hito.council.rule.WinningRule;
import org.hito.initiative.Phase;

/** Writes the outcome of a vote as one paragraph: the decision with its count, then the numbers that the rule required. */
final class DecisionText {

    private final Round round;
    private final Tally tally;
    private final MinutesFormatter formatter;

    DecisionText(Round round, MinutesFormatter formatter) {
        this.round = round;
        this.tally = round.tally();
        this.formatter = formatter;
    }

    String write() {
        Outcome outcome = round.end().outcome();
        ChoiceCount choice = round.choice();
        List<String> sentences =
                new ArrayList<>(outcome == null ? undecided() : choice == null ? motion(outcome) : election(choice));
        if (choice != null
                && choice.choice().sum() == null
                && !choice.withdrawn().isEmpty()) {
            sentences.add(reason("council.choice.withdrawn", choice.choice().names(choice.withdrawn())));
        }
        if (round.secret()) {
            sentences.add(formatter.message(
                    PointVotes.remainsSealed(round) && tally.cast() > 0 ? "ballot.destroyed" : "ballot.secret"));
        }
        if (tally.seats() > 0) {
            sentences.add(formatter.count(
                    round.call().inSession() ? "rule.session" : "rule.written",
                    tally.seats(),
                    PresenceQuorum.of(round),
                    tally.cast()));
            sentences.add(requirements());
        }
        if (outcome != null
                && round.call().inSession()
                && round.roll().stream().anyMatch(it -> it.voted() && !it.attending())) {
            sentences.add(formatter.message("rule.left"));
        }
        if (round.end().by() == EndedBy.SETTLED && tally.uncast() > 0 && !round.secret()) {
            sentences.add(formatter.message("closed-early"));
        }
        if (round.end().by() == EndedBy.CHAIR) {
            sentences.add(formatter.message("closed-by-chair"));
        }
        if (round.end().grounds() != null) {
            sentences.add(formatter.message(
                    "grounds", MinutesFormatter.sentence(round.end().grounds())));
        }
        Phase phase = round.item().phase();
        if (round.item().kind() == ItemKind.MILESTONE
                && phase != null
                && outcome != null
                && outcome != Outcome.REJECTED) {
            sentences.add(formatter.message(
                    outcome == Outcome.RETURNED ? "milestone.returned" : "milestone.reached", phase.number()));
        }
        return String.join(" ", sentences);
    }

    private List<String> undecided() {
        if (tally.seats() == 0) {
            return List.of(formatter.message("undecided.nobody"));
        }
        return round.end().by() == EndedBy.SESSION && !tally.quorum()
                ? List.of(formatter.message("undecided.quorum"))
                : formatter.reasons(round.explanation().sentences());
    }

    private List<String> motion(Outcome outcome) {
        List<String> sentences = new ArrayList<>();
        sentences.add(formatter.message(
                round.end().by() == EndedBy.CONSENT ? "decided.consent" : "decided." + outcome, count(outcome)));
        int inFavour = tally.count(Vote.APPROVE) + tally.count(Vote.APPROVE_WITH_CONDITIONS);
        int winning = outcome == Outcome.APPROVED_WITH_CONDITIONS ? inFavour : tally.count(outcome.vote());
        Integer limit = round.rule().maximumRejections();
        if (outcome == Outcome.RETURNED && limit != null && tally.count(Vote.REJECT) > limit) {
            sentences.add(formatter.count("decided.blocked", limit));
        } else if (winning < majority()) {
            sentences.add(formatter.message(outcome == Outcome.RETURNED ? "decided.no-majority" : "decided.tie"));
        }
        return sentences;
    }

    /** "tres votos a favor, uno condicionado y una abstención" */
    private String count(Outcome outcome) {
        Vote leading = outcome == Outcome.APPROVED_WITH_CONDITIONS ? Vote.APPROVE : outcome.vote();
        List<String> counts = new ArrayList<>();
        Stream.concat(Stream.of(leading), Stream.of(Vote.values()))
                .distinct()
                .filter(it -> tally.count(it) > 0)
                .forEach(it -> counts.add(formatter.count(
                        (counts.isEmpty() && it != Vote.ABSTAIN ? "count.first." : "count.") + it, tally.count(it))));
        return counts.isEmpty() ? formatter.count("count.votes", 0) : formatter.list(counts);
    }

    private List<String> election(ChoiceCount count) {
        Choice choice = count.choice();
        List<String> sentences = new ArrayList<>();
        sentences.add(count.chair(formatter
                        .calendar()
                        .dayOf(Objects.requireNonNull(round.end().at())))
                .map(it -> formatter.message("elected.chair", it.name(), formatter.day(it.from())))
                .orElseGet(() -> reason(
                        count.chosen().isEmpty() ? "council.choice.none" : "council.choice.chosen", count.chosen())));
        List<Integer> votes = count.result().votes();
        List<String> counts = new ArrayList<>();
        IntStream.rangeClosed(1, votes.size())
                .boxed()
                .filter(it -> votes.get(it - 1) > 0 || !count.withdrawn().contains(it))
                .sorted(Comparator.comparing(it -> -votes.get(it - 1)))
                .forEach(it -> counts.add(formatter.message(
                        "count.option",
                        formatter.count("count.votes", votes.get(it - 1)),
                        choice.option(it).name())));
        if (tally.count(Vote.ABSTAIN) > 0) {
            counts.add(formatter.count("count.BLANK", tally.count(Vote.ABSTAIN)));
        }
        if (!counts.isEmpty()) {
            sentences.add(MinutesFormatter.sentence(formatter.message("elected.count", formatter.list(counts))));
        }
        Priorities priorities = count.result().priorities();
        if (priorities != null) {
            sentences.addAll(formatter.reasons(priorities.sentences(choice)));
        } else if (!count.result().tied().isEmpty()) {
            sentences.add(
                    reason("council.choice.tied", choice.names(count.result().tied())));
        }
        if (chairBrokeTie(count)) {
            sentences.add(formatter.message("decided.tie"));
        }
        return sentences;
    }

    /** Only the chair's ballot can elect an option over another with as many votes. */
    private static boolean chairBrokeTie(ChoiceCount count) {
        List<Integer> votes = count.result().votes();
        Priorities priorities = count.result().priorities();
        if (priorities != null) {
            return !priorities.equals(Priorities.of(count.choice(), votes, count.withdrawn(), List.of()));
        }
        List<Integer> winning =
                count.result().chosen().stream().map(it -> votes.get(it - 1)).toList();
        return IntStream.rangeClosed(1, votes.size())
                .anyMatch(it ->
                        !count.isChosen(it) && !count.withdrawn().contains(it) && winning.contains(votes.get(it - 1)));
    }

    private String requirements() {
        String quorum =
                formatter.count(round.isSecondCall() ? "rule.quorum.second" : "rule.quorum", tally.quorumNeeded());
        Choice choice = round.item().choice();
        if (round.end().outcome() == null) {
            return MinutesFormatter.sentence(quorum);
        }
        if (choice != null && choice.by() == WinningRule.MOST_VOTES) {
            return formatter.message("rule.most-votes", quorum);
        }
        int needed = choice == null && round.end().outcome() != Outcome.REJECTED
                ? Math.max(majority(), round.rule().minimumApprovals())
                : majority();
        return formatter.message("rule.majority", quorum, formatter.count("count.votes", needed));
    }

    private int majority() {
        return Math.max(1, round.rule().threshold().fewest(round.rule().majorityBase(tally)));
    }

    private String reason(String key, List<String> names) {
        return RuleMessage.of(key, formatter.list(names)).in(formatter.texts(), formatter.locale());
    }
}
