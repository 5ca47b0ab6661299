package org.hito.assurance.proof;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.springframework.stereotype.Component;

/** Lists all matters that are no longer being voted on: decisions, and votes that ended without one. */
@Component
class ToldDecisions {

    private static final List<RoundStatus> UNDECIDED =
            List.of(RoundStatus.HELD, RoundStatus.LAPSED, RoundStatus.WITHDRAWN);

    private final DecisionRegister decisions;
    private final RoundList rounds;
    private final MinutesList minutes;
    private final Bodies bodies;

    ToldDecisions(DecisionRegister decisions, RoundList rounds, MinutesList minutes, Bodies bodies) {
        this.decisions = decisions;
        this.rounds = rounds;
        this.minutes = minutes;
        this.bodies = bodies;
    }

    /** A round that ended without a decision. Its ballots are omitted, because there may be many. */
    private record Ended(UUID round, UUID item, UUID body, String title, Instant at, String status) {

        static Ended of(Round it) {
            Round.End end = it.end();
            return new Ended(
                    it.id(),
                    it.item().id(),
                    it.item().body(),
                    it.item().title(),
                    Objects.requireNonNullElse(end.at(), it.openedAt()),
                    "status." + end.status().called(end.by()));
        }
    }

    /** Sorted by the name of the body, then by date. */
    List<ToldDecision> all() {
        List<ToldDecision> decided = PageOf.all(after -> decisions.page(DecisionFilter.ALL, after, PageLimit.MAX))
                .map(this::told)
                .toList();
        Set<UUID> items = decided.stream().map(ToldDecision::item).collect(Collectors.toSet());
        Map<UUID, List<Ended>> undecided = UNDECIDED.stream()
                .flatMap(status -> PageOf.all(
                        after -> rounds.page(new RoundList.Filter(null, null, status), after, PageLimit.MAX)))
                .filter(it -> !items.contains(it.item().id()))
                .map(Ended::of)
                .collect(Collectors.groupingBy(Ended::item, HashMap::new, Collectors.toList()));
        return Stream.concat(decided.stream(), undecided.values().stream().map(this::told))
                .sorted(Comparator.comparing(ToldDecision::body)
                        .thenComparing(ToldDecision::at)
                        .thenComparing(ToldDecision::round))
                .toList();
    }

    private ToldDecision told(Decision decision) {
        return new ToldDecision(
                decision.id(),
                decision.item(),
                decision.bodyName(),
                decision.title(),
                decision.decidedAt(),
                "Outcome." + decision.outcome(),
                minutes(List.of(decision.id())));
    }

    /** @param ended all rounds of one item */
    private ToldDecision told(List<Ended> ended) {
        Ended last = ended.stream()
                .max(Comparator.comparing(Ended::at).thenComparing(Ended::round))
                .orElseThrow();
        return new ToldDecision(
                last.round(),
                last.item(),
                bodies.get(last.body()).nameAt(last.at()),
                last.title(),
                last.at(),
                last.status(),
                minutes(ended.stream().map(Ended::round).toList()));
    }

    private List<UUID> minutes(List<UUID> rounds) {
        return minutes.ofRounds(rounds).stream().map(Minutes::id).sorted().toList();
    }
}
