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
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;

/**
 * Lists the council decisions, and the votes that ended without one, for the community-wide proof (a ZIP file that
 * auditors verify offline).
 */
@Component
class ProofDecisions {

    private static final List<RoundStatus> UNDECIDED =
            List.of(RoundStatus.HELD, RoundStatus.LAPSED, RoundStatus.WITHDRAWN);

    private final DecisionRegister decisions;
    private final RoundList rounds;
    private final MinutesList minutes;
    private final Bodies bodies;

    ProofDecisions(DecisionRegister decisions, RoundList rounds, MinutesList minutes, Bodies bodies) {
        this.decisions = decisions;
        this.rounds = rounds;
        this.minutes = minutes;
        this.bodies = bodies;
    }

    /** A round that ended without a decision. Its ballots are omitted, because there may be many. */
    private record UndecidedRound(UUID round, UUID item, UUID body, String title, Instant at, String status) {

        static UndecidedRound of(Round it) {
            Round.End end = it.end();
            return new UndecidedRound(
                    it.id(),
                    it.item().id(),
                    it.item().body(),
                    it.item().title(),
                    Objects.requireNonNullElse(end.at(), it.openedAt()),
                    "status." + end.status().displayed(end.by()));
        }
    }

    /** Sorted by the name of the body, then by date. */
    List<ProofDecision> all() {
        List<ProofDecision> decided = PageOf.all(after -> decisions.page(DecisionFilter.ALL, after, PageLimit.MAX))
                .map(this::toDecision)
                .toList();
        Set<UUID> items = decided.stream().map(ProofDecision::item).collect(Collectors.toSet());
        Map<UUID, List<UndecidedRound>> undecided = UNDECIDED.stream()
                .flatMap(status -> PageOf.all(
                        after -> rounds.page(new RoundList.Filter(null, null, status), after, PageLimit.MAX)))
                .filter(it -> !items.contains(it.item().id()))
                .map(UndecidedRound::of)
                .collect(Collectors.groupingBy(UndecidedRound::item, HashMap::new, Collectors.toList()));
        return Stream.concat(decided.stream(), undecided.values().stream().map(this::toDecision))
                .sorted(Comparator.comparing(ProofDecision::body)
                        .thenComparing(ProofDecision::at)
                        .thenComparing(ProofDecision::round))
                .toList();
    }

    private ProofDecision toDecision(Decision decision) {
        return new ProofDecision(
                decision.id(),
                decision.item(),
                decision.bodyName(),
                decision.title(),
                decision.decidedAt(),
                "Outcome." + decision.outcome(),
                minutes(List.of(decision.id())));
    }

    /** @param ended all rounds of one item */
    private ProofDecision toDecision(List<UndecidedRound> ended) {
        UndecidedRound last = ended.stream()
                .max(Comparator.comparing(UndecidedRound::at).thenComparing(UndecidedRound::round))
                .orElseThrow();
        return new ProofDecision(
                last.round(),
                last.item(),
                bodies.get(last.body()).nameAt(last.at()),
                last.title(),
                last.at(),
                last.status(),
                minutes(ended.stream().map(UndecidedRound::round).toList()));
    }

    private List<UUID> minutes(List<UUID> rounds) {
        return minutes.ofRounds(rounds).stream().map(Minutes::id).sorted().toList();
    }
}
