package org.hito.statement.funder;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.statement.StatementScope;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Series;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.statement.funder.FunderStatement.IndicatorValue;
import org.hito.statement.funder.FunderStatement.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Loads the results of initiatives for a funder's statement: the number of firms that each served in the statement's
 * period, and its indicator values at the end of that period.
 */
@Component
class InitiativeOutcomes {

    private final JdbcClient jdbc;
    private final Indicators indicators;
    private final Measurements measurements;

    InitiativeOutcomes(JdbcClient jdbc, Indicators indicators, Measurements measurements) {
        this.jdbc = jdbc;
        this.indicators = indicators;
        this.measurements = measurements;
    }

    /** The caller has checked that the user sees these initiatives. */
    List<Outcome> of(Set<UUID> initiatives, StatementScope scope) {
        if (initiatives.isEmpty()) {
            return List.of();
        }
        LocalDate end = Objects.requireNonNullElse(scope.to(), LocalDate.MAX);
        List<Indicator> all = indicators.ofAll(initiatives);
        Map<UUID, Measurement> latest =
                measurements.latest(all.stream().map(Indicator::id).toList(), end);
        MultiValueMap<UUID, IndicatorValue> values = new LinkedMultiValueMap<>();
        all.forEach(it -> values.add(it.initiative(), value(it, latest.get(it.id()))));
        return jdbc.sql("""
                        SELECT i.id, i.name, served.* FROM initiative_view i CROSS JOIN LATERAL (
                          SELECT count(DISTINCT d.organisation) AS firms, count(*) AS deliveries
                          FROM cluster_service_view s JOIN service_delivery_view d ON d.service = s.id
                          WHERE s.initiative = i.id AND d.day BETWEEN ? AND ?) served
                        WHERE i.id = ANY (?) ORDER BY i.name, i.id
                        """)
                .params(Objects.requireNonNullElse(scope.from(), LocalDate.MIN), end, initiatives.toArray(UUID[]::new))
                .query((row, n) -> {
                    UUID id = row.getObject("id", UUID.class);
                    return new Outcome(
                            id,
                            row.getString("name"),
                            row.getInt("firms"),
                            row.getInt("deliveries"),
                            values.getOrDefault(id, List.of()));
                })
                .list();
    }

    /** A measurement is compared with the baseline of its own series, and with that series' next target or else its last. */
    private static IndicatorValue value(Indicator indicator, @Nullable Measurement last) {
        Series series = indicator.series().stream()
                .filter(it -> last != null && it.number() == last.series())
                .findFirst()
                .orElse(indicator.running());
        Optional<Target> target = series.targets().stream()
                .reduce((earlier, later) -> last != null && earlier.by().isBefore(last.on()) ? later : earlier);
        return new IndicatorValue(
                indicator.id(),
                indicator.name(),
                indicator.subject(),
                indicator.unit(),
                series.baseline() == null ? null : series.baseline().value(),
                last == null ? null : last.value(),
                last == null ? null : last.on(),
                target.map(Target::value).orElse(null),
                target.map(Target::by).orElse(null));
    }
}
