package org.hito.dashboard.departure;

import java.math.BigDecimal;
import java.text.Collator;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.RuleReachability;
import org.hito.council.rule.RuleMessage;
import org.hito.dashboard.departure.BodyAfterDeparture.SeatAfterDeparture;
import org.hito.dashboard.departure.DepartureImpact.BodyAfter;
import org.hito.dashboard.departure.DepartureImpact.LostAction;
import org.hito.dashboard.departure.DepartureImpact.LostCommitment;
import org.hito.dashboard.departure.DepartureImpact.LostMoney;
import org.hito.dashboard.departure.DepartureImpact.LostPart;
import org.hito.dashboard.departure.DepartureImpact.LostSum;
import org.hito.dashboard.departure.DepartureImpact.SeatAfter;
import org.hito.finance.contribution.Contribution;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.lookup.InitiativeYears.OwnedAction;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Project;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Simulates an institution's departure from an initiative (the "drill"), for any user who may see the initiative. Changes
 * nothing.
 */
@Component
public class SimulateDeparture {

    private final InitiativeAccess access;
    private final InitiativeDependencyLoader initiativeDependencyLoader;
    private final BlockedMatterFinder matters;
    private final VotesAtRisk votes;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    SimulateDeparture(
            InitiativeAccess access,
            InitiativeDependencyLoader initiativeDependencyLoader,
            BlockedMatterFinder matters,
            VotesAtRisk votes,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.access = access;
        this.initiativeDependencyLoader = initiativeDependencyLoader;
        this.matters = matters;
        this.votes = votes;
        this.calendar = calendar;
        this.messages = messages;
    }

    /**
     * @param institutions those with a seat, a pledge, a role in a project or a commitment, sorted by name
     * @param drill null if none of them was selected
     */
    public record Answer(
            List<String> institutions, @Nullable DepartureImpact drill) {}

    /** @param institution a current or former name; an unknown name gives no simulation */
    @Transactional(readOnly = true)
    public Answer execute(UUID initiative, String institution) {
        InitiativeDependencies initiativeDependencies = initiativeDependencyLoader.of(access.visible(initiative));
        Map<String, String> known = institutions(initiativeDependencies);
        String key = initiativeDependencies.spellings().key(institution);
        return new Answer(
                known.values().stream()
                        .sorted(Collator.getInstance(LocaleContextHolder.getLocale()))
                        .toList(),
                Optional.ofNullable(known.get(key))
                        .map(name -> simulate(initiativeDependencies, key, name))
                        .orElse(null));
    }

    /** Returns the institutions' names by key, preferring the spelling in the register. */
    private static Map<String, String> institutions(InitiativeDependencies initiativeDependencies) {
        InstitutionNameMatcher institutionNameMatcher = initiativeDependencies.spellings();
        Map<String, String> registered = new HashMap<>();
        initiativeDependencies
                .actors()
                .forEach(it -> registered.putIfAbsent(
                        institutionNameMatcher.key(it.actor().name()),
                        it.actor().name()));
        Map<String, String> known = new HashMap<>();
        initiativeDependencies.seats().values().stream()
                .flatMap(Collection::stream)
                .filter(it -> it.holder() != null)
                .forEach(it -> known.putIfAbsent(institutionNameMatcher.key(it), it.institution()));
        Stream.of(
                        initiativeDependencies.expected().stream().map(Contribution::contributor),
                        initiativeDependencies.projectsAtWork().stream()
                                .flatMap(it -> it.partners().stream())
                                .map(it -> it.name()),
                        initiativeDependencies.actors().stream()
                                .filter(it -> !it.commitments().isEmpty())
                                .map(it -> it.actor().name()),
                        // an action's owner may be a person, so only registered names count
                        initiativeDependencies.actions().stream()
                                .map(OwnedAction::owner)
                                .filter(it -> registered.containsKey(institutionNameMatcher.key(it))))
                .flatMap(it -> it)
                .forEach(it -> known.putIfAbsent(institutionNameMatcher.key(it), it));
        known.replaceAll((key, name) -> registered.getOrDefault(key, name));
        return known;
    }

    private DepartureImpact simulate(InitiativeDependencies initiativeDependencies, String key, String name) {
        InstitutionNameMatcher institutionNameMatcher = initiativeDependencies.spellings();
        List<BodyAfterDeparture> left = initiativeDependencies.seats().entrySet().stream()
                .map(it -> BodyAfterDeparture.of(
                        it.getKey(),
                        it.getValue(),
                        seat -> institutionNameMatcher.key(seat).equals(key),
                        initiativeDependencies.directors()))
                .toList();
        List<Contribution> lost = initiativeDependencies.expected().stream()
                .filter(it -> institutionNameMatcher.key(it.contributor()).equals(key))
                .toList();
        return new DepartureImpact(
                name,
                left.stream()
                        .filter(BodyAfterDeparture::affected)
                        .map(this::body)
                        .toList(),
                sums(initiativeDependencies.expected(), lost),
                money(initiativeDependencies, lost),
                matters.of(
                        initiativeDependencies,
                        left,
                        it -> institutionNameMatcher.key(it).equals(key)),
                votes.of(
                        initiativeDependencies.votes(),
                        it -> institutionNameMatcher.key(it).equals(key)),
                initiativeDependencies.projectsAtWork().stream()
                        .flatMap(project -> project.partners().stream()
                                .filter(it ->
                                        institutionNameMatcher.key(it.name()).equals(key))
                                .map(it -> new LostPart(project.id(), project.name(), it.part())))
                        .toList(),
                initiativeDependencies.actors().stream()
                        .filter(it ->
                                institutionNameMatcher.key(it.actor().name()).equals(key))
                        .flatMap(it -> it.commitments().stream())
                        .filter(it -> it.until() == null || !calendar.past(it.until()))
                        .map(it -> new LostCommitment(it.kind(), it.description(), it.until()))
                        .toList(),
                initiativeDependencies.actions().stream()
                        .filter(it -> institutionNameMatcher.key(it.owner()).equals(key))
                        .map(it -> new LostAction(it.id(), it.name()))
                        .toList());
    }

    private BodyAfter body(BodyAfterDeparture it) {
        List<RuleMessage> reasons = it.approves() || it.advises()
                ? List.of()
                : it.after().quorumPossible()
                        ? RuleReachability.unreachable(it.body(), it.seatsAfter())
                        : it.after().reasons();
        return new BodyAfter(
                it.body().id(),
                it.body().name(),
                it.body().kind(),
                it.seats().stream().map(SimulateDeparture::after).sorted().toList(),
                (int) it.seats().stream()
                        .filter(seat -> seat.seat().holder() != null)
                        .count(),
                (int) it.seatsAfter().stream()
                        .filter(seat -> seat.holder() != null)
                        .count(),
                it.advises() ? null : it.after().quorumNeeded(),
                it.approves(),
                it.losesAbilityToApprove(),
                it.losesChair(),
                reasons.stream()
                        .map(ruleMessage -> ruleMessage.in(messages, LocaleContextHolder.getLocale()))
                        .toList());
    }

    private static SeatAfter after(SeatAfterDeparture it) {
        return it.leaves() ? SeatAfter.LEAVES : it.seat().holder() == null ? SeatAfter.VACANT : SeatAfter.STAYS;
    }

    private static List<LostSum> sums(List<Contribution> expected, List<Contribution> lost) {
        Map<String, BigDecimal> all = byCurrency(expected);
        return byCurrency(lost).entrySet().stream()
                .map(it -> new LostSum(it.getKey(), Objects.requireNonNull(all.get(it.getKey())), it.getValue()))
                .toList();
    }

    private static Map<String, BigDecimal> byCurrency(List<Contribution> all) {
        return all.stream()
                .collect(Collectors.toMap(
                        Contribution::currency, Contribution::outstanding, BigDecimal::add, TreeMap::new));
    }

    private static List<LostMoney> money(InitiativeDependencies initiativeDependencies, List<Contribution> lost) {
        Map<UUID, String> names =
                initiativeDependencies.projects().stream().collect(Collectors.toMap(Project::id, Project::name));
        return lost.stream()
                .map(it -> new LostMoney(
                        it.id(),
                        it.project(),
                        it.project() == null ? null : names.get(it.project()),
                        it.purpose(),
                        it.inKind(),
                        it.currency(),
                        it.amount(),
                        it.received(),
                        it.outstanding(),
                        it.due()))
                .toList();
    }
}
