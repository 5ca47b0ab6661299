package org.hito.dashboard.status;

import static java.util.stream.Collectors.toMap;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.hito.dashboard.status.Health.Money;
import org.hito.dashboard.status.Health.Rating;
import org.hito.dashboard.status.Health.Reason;
import org.hito.dashboard.status.Health.Rescheduled;
import org.hito.finance.contribution.Contribution;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Computes the status of initiatives for every page, report and API response. */
@Component
public class InitiativeHealth {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final StatusFactsLoader loader;
    private final AlertAccess alertAccess;
    private final Decisions decisions;
    private final StatusTexts texts;
    private final DateFormatter dateFormatter;

    InitiativeHealth(
            Initiatives initiatives,
            InitiativeAccess access,
            StatusFactsLoader loader,
            AlertAccess alertAccess,
            Decisions decisions,
            StatusTexts texts,
            DateFormatter dateFormatter) {
        this.initiatives = initiatives;
        this.access = access;
        this.loader = loader;
        this.alertAccess = alertAccess;
        this.decisions = decisions;
        this.texts = texts;
        this.dateFormatter = dateFormatter;
    }

    /** Responds with 404 unless the current user sees more than the initiative's name. */
    @Transactional(readOnly = true)
    public Health of(UUID id) {
        Initiative initiative = access.visible(id);
        return Objects.requireNonNull(
                compute(loader.load(List.of(initiative)), Map.of(id, access.sight(initiative)), dateFormatter.today())
                        .get(id));
    }

    /**
     * Leaves out the initiatives of which the current user sees only the name, or nothing. The number of SQL statements does
     * not depend on the number of initiatives.
     */
    @Transactional(readOnly = true)
    public Map<UUID, Health> of(Collection<UUID> ids) {
        return of(ids, dateFormatter.today(), it -> it);
    }

    /** The status at the end of a past day. Tasks, votes and projects count only if this is called in a read as of that day. */
    @Transactional(readOnly = true)
    public Map<UUID, Health> of(Collection<UUID> ids, DatedFacts dated) {
        boolean recorded = dated.day().equals(dateFormatter.today());
        return of(ids, dated.day(), it -> dated.replaceIn(it, recorded));
    }

    private Map<UUID, Health> of(Collection<UUID> ids, LocalDate day, UnaryOperator<StatusFacts> adjust) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        List<Initiative> all = initiatives.all(Set.copyOf(ids));
        Map<UUID, Sight> sights = new HashMap<>(access.sights(all));
        sights.values().removeAll(Set.of(Sight.NAME, Sight.NONE));
        return sights.isEmpty()
                ? Map.of()
                : compute(
                        loader
                                .load(all.stream()
                                        .filter(it -> sights.containsKey(it.id()))
                                        .toList())
                                .stream()
                                .map(adjust)
                                .toList(),
                        sights,
                        day);
    }

    private Map<UUID, Health> compute(List<StatusFacts> facts, Map<UUID, Sight> sights, LocalDate today) {
        Map<UUID, List<Alert>> alerts =
                facts.stream().collect(toMap(it -> it.initiative().id(), it -> AlertFinder.find(it, today)));
        Map<UUID, List<StatusLine>> lines = facts.stream()
                .collect(toMap(it -> it.initiative().id(), it -> new ArrayList<>(RescheduledItem.find(it))));
        lines.forEach((id, all) -> all.addAll(alerts.getOrDefault(id, List.of())));
        Set<StatusLine> readable = alertAccess.readable(lines, sights);
        AlertSeverityRater alertSeverityRater = new AlertSeverityRater(decisions);
        return facts.stream()
                .map(it ->
                        health(it, alerts.getOrDefault(it.initiative().id(), List.of()), readable, alertSeverityRater))
                .collect(toMap(Health::initiative, Function.identity()));
    }

    private Health health(
            StatusFacts facts, List<Alert> alerts, Set<StatusLine> readable, AlertSeverityRater alertSeverityRater) {
        List<Rating> ratings = new ArrayList<>();
        for (Dimension dimension : Dimension.values()) {
            Level worst = facts.applies(dimension) ? Level.ON_TRACK : Level.NOT_APPLICABLE;
            List<Reason> reasons = new ArrayList<>();
            for (Alert alert : alerts) {
                if (alert.signal().dimension() != dimension) {
                    continue;
                }
                Level level = alertSeverityRater.rate(alert);
                worst = worst.worse(level);
                if (level.needsAttention() && readable.contains(alert)) {
                    reasons.add(new Reason(level, texts.of(alert), alert.url()));
                }
            }
            if (dimension == Dimension.FUNDING) {
                reasons.addAll(overdueTotals(facts, alerts, readable, alertSeverityRater));
            }
            reasons.sort(Health.WORST_FIRST);
            ratings.add(new Rating(dimension, worst, reasons.stream().distinct().toList()));
        }
        return new Health(
                facts.initiative().id(),
                ratings.stream().map(Rating::level).reduce(Level.NOT_APPLICABLE, Level::worse),
                List.copyOf(ratings),
                Money.of(facts.funding().totals(), facts.funding().gap()),
                RescheduledItem.find(facts).stream()
                        .filter(readable::contains)
                        .map(it -> new Rescheduled(
                                texts.nameOf(it), it.first(), it.due(), it.grounds(), texts.of(it), it.url()))
                        .toList());
    }

    /** One reason per currency in place of the overdue pledges that the reader may not see. */
    private List<Reason> overdueTotals(
            StatusFacts facts, List<Alert> alerts, Set<StatusLine> readable, AlertSeverityRater alertSeverityRater) {
        Level level = alerts.stream()
                .filter(it -> it.signal() == Signal.PLEDGE_OVERDUE && !readable.contains(it))
                .map(alertSeverityRater::rate)
                .reduce(Level.ON_TRACK, Level::worse);
        if (!level.needsAttention()) {
            return List.of();
        }
        Map<String, BigDecimal> totals = facts.funding().overdue().stream()
                .collect(toMap(Contribution::currency, Contribution::outstanding, BigDecimal::add, TreeMap::new));
        String url = "/initiatives/" + facts.initiative().id() + "/funding";
        return totals.entrySet().stream()
                .map(it -> new Reason(
                        level, texts.of("health.reason.OVERDUE_TOTAL", List.of(it.getValue(), it.getKey())), url))
                .toList();
    }
}
