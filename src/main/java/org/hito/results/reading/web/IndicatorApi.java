package org.hito.results.reading.web;

import io.swagger.v3.oas.annotations.Operation;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.results.change.BaselineChange;
import org.hito.results.change.BaselineChanges;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads indicators and their measurements through the API. */
@RestController
class IndicatorApi implements ApiView<Indicator, IndicatorJson> {

    private final RateIndicators rateIndicators;
    private final Indicators indicators;
    private final Measurements measurements;
    private final BaselineChanges changes;
    private final People people;
    private final Commands commands;

    IndicatorApi(
            RateIndicators rateIndicators,
            Indicators indicators,
            Measurements measurements,
            BaselineChanges changes,
            People people,
            Commands commands) {
        this.rateIndicators = rateIndicators;
        this.indicators = indicators;
        this.measurements = measurements;
        this.changes = changes;
        this.people = people;
        this.commands = commands;
    }

    /**
     * @param series measurements of one series are comparable
     * @param evidence ids of documents
     * @param by username
     */
    record MeasurementJson(
            UUID id,
            BigDecimal value,
            LocalDate on,
            int series,
            String source,
            List<String> evidence,
            @Nullable String by) {}

    @GetMapping("/api/initiatives/{id}/indicators")
    @Operation(summary = "List the indicators of an initiative")
    PageOf<IndicatorJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        List<RatedIndicator> all = rateIndicators.of(Ids.ofInitiative(id));
        Map<UUID, PersonView> named =
                people.all(all.stream().map(it -> it.indicator().responsible()).toList());
        return PageOf.of(all, after, rows, it -> it.indicator().id())
                .map(it -> IndicatorJson.of(it, username(named, it.indicator().responsible()), null, null));
    }

    @GetMapping("/api/indicators/{id}")
    @Operation(summary = "Read an indicator")
    IndicatorJson indicator(@PathVariable String id) {
        return view(seen(id));
    }

    @GetMapping("/api/indicators/{id}/measurements")
    @Operation(summary = "List the measurements of an indicator, oldest first")
    PageOf<MeasurementJson> measurements(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        List<Measurement> all = measurements.of(seen(id).id());
        Map<UUID, PersonView> named =
                people.all(all.stream().map(Measurement::recordedBy).distinct().toList());
        return PageOf.of(all, after, rows, Measurement::id).map(it -> json(it, named));
    }

    private Indicator seen(String id) {
        return indicators.visible(Ids.of(id, Indicators.NOT_FOUND));
    }

    @Override
    public IndicatorJson view(Indicator it) {
        return IndicatorJson.of(
                rateIndicators.read(it),
                username(people.all(List.of(it.responsible())), it.responsible()),
                changes.pending(it.id()).map(BaselineChange::item).orElse(null),
                commands.may(it));
    }

    private static MeasurementJson json(Measurement it, Map<UUID, PersonView> named) {
        return new MeasurementJson(
                it.id(),
                it.value(),
                it.on(),
                it.series(),
                it.source(),
                it.evidence(),
                username(named, it.recordedBy()));
    }

    private static @Nullable String username(Map<UUID, PersonView> named, UUID person) {
        PersonView found = named.get(person);
        return found == null ? null : found.username();
    }

    @Component
    static class MeasurementView implements ApiView<Measurement, MeasurementJson> {

        private final People people;

        MeasurementView(People people) {
            this.people = people;
        }

        @Override
        public MeasurementJson view(Measurement measurement) {
            return json(measurement, people.all(List.of(measurement.recordedBy())));
        }
    }
}
