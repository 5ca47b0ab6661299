package org.hito.results.reading;

import static java.util.stream.Collectors.groupingBy;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.closure.InitiativeEndDates;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Series;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.workflow.engine.Decisions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads indicators and rates their measurements against their targets with the region's decision table. */
@Component
public class RateIndicators {

    static final String DECISION = "indicator-reading";

    private final Indicators indicators;
    private final Measurements measurements;
    private final Decisions decisions;
    private final InitiativeEndDates initiativeEndDates;
    private final CommunityCalendar calendar;

    RateIndicators(
            Indicators indicators,
            Measurements measurements,
            Decisions decisions,
            InitiativeEndDates initiativeEndDates,
            CommunityCalendar calendar) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.decisions = decisions;
        this.initiativeEndDates = initiativeEndDates;
        this.calendar = calendar;
    }

    /**
     * Rates all indicators of an initiative that the current user may see: initiative indicators before cluster indicators,
     * each by name.
     */
    public List<RatedIndicator> of(UUID initiative) {
        List<Indicator> all = indicators.of(initiative);
        if (all.isEmpty()) {
            return List.of();
        }
        Map<UUID, List<Measurement>> measured = measurements.ofInitiative(initiative);
        Decisions.Table table = decisions.latest(DECISION);
        LocalDate ended = initiativeEndDates.of(initiative);
        return all.stream()
                .map(it -> read(it, measured.getOrDefault(it.id(), List.of()), table, ended))
                .toList();
    }

    /**
     * Today's readings for several open initiatives, by initiative. Each reading holds only the latest measurement. The caller
     * checks who may read them.
     */
    public Map<UUID, List<RatedIndicator>> latest(Collection<UUID> initiatives) {
        return RequestCache.read(
                new Latest(Set.copyOf(initiatives)),
                () -> readLatest(indicators.ofAll(initiatives), Map.of())
                        .collect(groupingBy(it -> it.indicator().initiative())));
    }

    /** The indicators of several initiatives by their id, for {@link #until}. */
    public Map<UUID, Indicator> definitions(Collection<UUID> initiatives) {
        return indicators.ofAll(initiatives).stream().collect(Collectors.toMap(Indicator::id, it -> it));
    }

    /**
     * The readings of several open initiatives on a day, with all measurements up to it. The caller checks who may read them.
     *
     * @param then the indicators as they were stored on that day, where that is known
     */
    public Map<UUID, List<RatedIndicator>> until(
            Collection<UUID> initiatives, LocalDate day, Map<UUID, Indicator> then) {
        List<Indicator> all = indicators.ofAll(initiatives).stream()
                .map(it -> it.asPlanned(then.getOrDefault(it.id(), it), day))
                .toList();
        if (all.isEmpty()) {
            return Map.of();
        }
        Map<UUID, List<Measurement>> measured =
                measurements.until(all.stream().map(Indicator::id).toList(), day);
        Decisions.Table table = currentTable();
        return all.stream()
                .map(it -> read(
                        it,
                        measured.getOrDefault(it.id(), List.of()).stream()
                                .filter(value -> value.series() <= it.running().number())
                                .toList(),
                        table,
                        day))
                .collect(groupingBy(it -> it.indicator().initiative()));
    }

    private Decisions.Table currentTable() {
        return RequestCache.read(new CurrentTable(), () -> decisions.latest(DECISION));
    }

    private record CurrentTable() {}

    /** The readings of these indicators, each with only its latest measurement. The caller checks who may read them. */
    Map<UUID, RatedIndicator> latestById(Collection<UUID> ids) {
        List<Indicator> all = indicators.withIds(ids);
        Map<UUID, LocalDate> ended = initiativeEndDates.ofClosed(
                all.stream().map(Indicator::initiative).collect(Collectors.toSet()));
        return readLatest(all, ended)
                .collect(Collectors.toMap(it -> it.indicator().id(), it -> it));
    }

    private record Latest(Set<UUID> initiatives) {}

    private Stream<RatedIndicator> readLatest(List<Indicator> all, Map<UUID, LocalDate> ended) {
        if (all.isEmpty()) {
            return Stream.empty();
        }
        Map<UUID, Measurement> latest =
                measurements.latest(all.stream().map(Indicator::id).toList());
        Decisions.Table table = currentTable();
        return all.stream()
                .map(it ->
                        read(it, Stream.ofNullable(latest.get(it.id())).toList(), table, ended.get(it.initiative())));
    }

    public RatedIndicator read(Indicator indicator) {
        return read(
                indicator,
                measurements.of(indicator.id()),
                decisions.latest(DECISION),
                initiativeEndDates.of(indicator.initiative()));
    }

    /** @param ended the date as of which it is rated, or null for today */
    private RatedIndicator read(
            Indicator indicator, List<Measurement> measured, Decisions.Table table, @Nullable LocalDate ended) {
        Measurement newest = measured.isEmpty() ? null : measured.getLast();
        Measurement last = newest != null
                        && newest.series() == indicator.running().number()
                        && !indicator.precedesBaseline(newest.on())
                ? newest
                : null;
        DataAvailability dataAvailability = DataAvailability.of(indicator, last);
        int missed = last == null ? 0 : missed(indicator, last.on(), ended == null ? calendar.today() : ended);
        int lag = 0;
        BigDecimal expected = null;
        Baseline baseline = indicator.baseline();
        if (dataAvailability == DataAvailability.COMPARABLE && last != null && baseline != null) {
            TargetPath targetPath = new TargetPath(baseline, indicator.running(), indicator.direction());
            expected = targetPath.expected(last.on());
            lag = targetPath.lag(last.on(), last.value());
        }
        Decisions.Row row = judged(table, dataAvailability, missed, lag);
        return new RatedIndicator(
                indicator,
                measured,
                last,
                expected,
                Reading.valueOf(row.text("reading")),
                "reason." + DECISION + "." + row.text("reason"),
                ended != null
                        ? null
                        : indicator.due(last == null ? null : last.on(), calendar.dayOf(indicator.followedSince())),
                ended,
                earlier(indicator, measured, table));
    }

    /** Rates each replaced series against its own targets. Series without measurements are left out. */
    private List<EndedSeries> earlier(Indicator indicator, List<Measurement> measured, Decisions.Table table) {
        List<EndedSeries> earlier = new ArrayList<>();
        for (int i = 1; i < indicator.series().size(); i++) {
            Series series = indicator.series().get(i - 1);
            Instant replacedAt = indicator.series().get(i).begunAt();
            Baseline baseline = series.baseline();
            Measurement last = measured.stream()
                    .filter(it -> it.series() == series.number())
                    .filter(it -> baseline == null || !it.on().isBefore(baseline.on()))
                    .reduce((before, after) -> after)
                    .orElse(null);
            if (replacedAt != null
                    && baseline != null
                    && last != null
                    && !series.targets().isEmpty()) {
                LocalDate replacedOn = calendar.dayOf(replacedAt);
                TargetPath targetPath = new TargetPath(baseline, series, indicator.direction());
                int missed = missed(indicator, last.on(), replacedOn);
                Decisions.Row row =
                        judged(table, DataAvailability.COMPARABLE, missed, targetPath.lag(last.on(), last.value()));
                earlier.add(new EndedSeries(
                        last, targetPath.expected(last.on()), Reading.valueOf(row.text("reading")), replacedOn));
            }
        }
        return earlier;
    }

    private static Decisions.Row judged(Decisions.Table table, DataAvailability dataAvailability, int missed, int lag) {
        Map<String, Object> inputs = new LinkedHashMap<>();
        inputs.put("basis", dataAvailability.name());
        inputs.put("missed", missed);
        inputs.put("lag", lag);
        return table.evaluate(inputs).rows().get(0);
    }

    /** Returns how many measurements have been missed since the date. */
    private static int missed(Indicator indicator, LocalDate since, LocalDate today) {
        long months = ChronoUnit.MONTHS.between(since, today);
        return (int) Math.max(0, months / indicator.frequency().months());
    }
}
