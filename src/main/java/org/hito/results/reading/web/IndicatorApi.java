package org.hito.results.reading.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.net.URI;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.results.change.BaselineChange;
import org.hito.results.change.BaselineChanges;
import org.hito.results.change.ChangeBaseline;
import org.hito.results.indicator.AddTargets;
import org.hito.results.indicator.DefineIndicator;
import org.hito.results.indicator.FreezeBaseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.results.measurement.RecordLines;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.reading.ReadIndicator;
import org.hito.results.reading.ReadIndicators;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Indicators and their measurements by API; what is sent are the forms of {@code forms/results}. */
@RestController
class IndicatorApi {

    private final ReadIndicators reading;
    private final Indicators indicators;
    private final Measurements measurements;
    private final DefineIndicator define;
    private final FreezeBaseline freeze;
    private final RecordMeasurement record;
    private final RecordLines lines;
    private final AddTargets aim;
    private final ChangeBaseline change;
    private final BaselineChanges changes;
    private final IndicatorActs acts;
    private final People people;

    IndicatorApi(
            ReadIndicators reading,
            Indicators indicators,
            Measurements measurements,
            DefineIndicator define,
            FreezeBaseline freeze,
            RecordMeasurement record,
            RecordLines lines,
            AddTargets aim,
            ChangeBaseline change,
            BaselineChanges changes,
            IndicatorActs acts,
            People people) {
        this.reading = reading;
        this.indicators = indicators;
        this.measurements = measurements;
        this.define = define;
        this.freeze = freeze;
        this.record = record;
        this.lines = lines;
        this.aim = aim;
        this.change = change;
        this.changes = changes;
        this.acts = acts;
        this.people = people;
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

    /** Those of the initiative itself first, then those of the cluster, each by name. */
    @GetMapping("/api/initiatives/{id}/indicators")
    PageOf<IndicatorJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        List<ReadIndicator> all = reading.of(Ids.ofInitiative(id));
        Map<UUID, PersonView> named =
                people.all(all.stream().map(it -> it.indicator().responsible()).toList());
        return PageOf.of(all, after, rows, it -> it.indicator().id())
                .map(it -> IndicatorJson.of(it, username(named, it.indicator().responsible()), null, null));
    }

    @PostMapping("/api/initiatives/{id}/indicators")
    ResponseEntity<IndicatorJson> define(@PathVariable String id, @RequestBody SentForm sent) {
        Indicator made = define.submitted(Ids.ofInitiative(id), sent);
        return ResponseEntity.created(URI.create("/api/indicators/" + made.id()))
                .body(whole(made));
    }

    /**
     * @param text a line for each value: indicator, day, value and source, with tabs or semicolons between them
     * @param others keys that have no place in it
     */
    record SentLines(
            @Nullable String text,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {}

    record Recorded(int recorded) {}

    /** Records values of many indicators as a spreadsheet has them: all, or none. */
    @PostMapping("/api/initiatives/{id}/measurements")
    Recorded lines(@PathVariable String id, @RequestBody SentLines sent) {
        return new Recorded(lines.execute(Ids.ofInitiative(id), sent.text(), sent.others()));
    }

    @GetMapping("/api/indicators/{id}")
    IndicatorJson indicator(@PathVariable String id) {
        return whole(seen(id));
    }

    /** Freezes the baseline of an indicator that has none. */
    @PostMapping("/api/indicators/{id}/baseline")
    IndicatorJson freeze(@PathVariable String id, @RequestBody SentForm sent) {
        return whole(freeze.submitted(seen(id).id(), sent));
    }

    /** Sets targets for later than those that there are. */
    @PostMapping("/api/indicators/{id}/targets")
    IndicatorJson aim(@PathVariable String id, @RequestBody SentForm sent) {
        return whole(aim.submitted(seen(id).id(), sent));
    }

    /** Asks the council for another baseline; {@code asked} is the item with which it decides. */
    @PostMapping("/api/indicators/{id}/baseline-changes")
    IndicatorJson change(@PathVariable String id, @RequestBody SentForm sent) {
        change.submitted(seen(id).id(), sent);
        return whole(seen(id));
    }

    /** Oldest first. */
    @GetMapping("/api/indicators/{id}/measurements")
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

    @PostMapping("/api/indicators/{id}/measurements")
    ResponseEntity<MeasurementJson> measure(@PathVariable String id, @RequestBody SentForm sent) {
        Measurement made = record.submitted(seen(id).id(), sent);
        return ResponseEntity.created(URI.create("/api/indicators/" + made.indicator() + "/measurements"))
                .body(json(made, people.all(List.of(made.recordedBy()))));
    }

    private Indicator seen(String id) {
        return indicators.seen(Ids.of(id, Indicators.NOT_FOUND));
    }

    private IndicatorJson whole(Indicator it) {
        return IndicatorJson.of(
                reading.read(it),
                username(people.all(List.of(it.responsible())), it.responsible()),
                changes.pending(it.id()).map(BaselineChange::item).orElse(null),
                acts.open(it));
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
}
