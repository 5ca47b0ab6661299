package org.hito.results.reading;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Optional;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.indicator.Target;
import org.springframework.stereotype.Component;

/** Defines the flat table of indicators, with their current status, that Excel and Power BI read. */
@Component
class IndicatorLiveTable implements RecordDeclaration {

    private final RateIndicators indicators;
    private final CommunityCalendar calendar;

    IndicatorLiveTable(RateIndicators indicators, CommunityCalendar calendar) {
        this.indicators = indicators;
        this.calendar = calendar;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.withoutTable("indicator-reading").readableBy(READERS).liveTable(table()));
    }

    private LiveTable table() {
        Lookup<RatedIndicator> read = Lookup.byUuid(indicators::latestById);
        return LiveTable.of("indicators", """
                        results_indicator it
                        CROSS JOIN LATERAL (SELECT * FROM results_series WHERE indicator = it.id ORDER BY number DESC LIMIT 1) s
                        """, "/indicators/{it.id}")
                .initiative("it.initiative")
                .text("name", "it.name")
                .text("unit", "it.unit")
                .code("subject", "it.subject", "IndicatorSubject")
                .code("area", "it.area", "ResultArea")
                .code("level", "it.level", "ResultLevel")
                .code("direction", "it.direction", "Direction")
                .code("frequency", "it.frequency", "Frequency")
                .text("source", "it.source")
                .person("owner", "it.responsible")
                .integer("series", "s.number")
                .decimal("baseline", "s.baseline")
                .date("baselineDate", "s.baseline_on")
                .computed(
                        "target",
                        Type.DECIMAL,
                        read,
                        it -> target(it).map(Target::value).orElse(null))
                .computed(
                        "targetDate",
                        Type.DATE,
                        read,
                        it -> target(it).map(Target::by).orElse(null))
                .computed(
                        "lastValue",
                        Type.DECIMAL,
                        read,
                        it -> it.last() == null ? null : it.last().value())
                .computed(
                        "lastDate",
                        Type.DATE,
                        read,
                        it -> it.last() == null ? null : it.last().on())
                .computed("expected", Type.DECIMAL, read, RatedIndicator::expected)
                .computed("reading", Type.TEXT, read, RatedIndicator::reading)
                .labelled("status", Reading.values())
                .computed("due", Type.DATE, read, RatedIndicator::due);
    }

    private Optional<Target> target(RatedIndicator indicator) {
        return Optional.ofNullable(indicator.next(calendar.today()));
    }
}
