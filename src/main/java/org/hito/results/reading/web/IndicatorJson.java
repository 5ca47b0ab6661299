package org.hito.results.reading.web;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurement;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;

/**
 * An indicator in the REST API.
 *
 * @param baseline of the current series; null until it is known
 * @param last the last measurement of the current series, or null
 * @param expected the expected value on the last measurement's date, or null
 * @param responsible a username
 * @param due the due date of the next measurement; null once the initiative has ended
 * @param series the number of the current series; a new baseline starts another
 * @param asked the matter in which the council is deciding on a new baseline, or null; not in lists
 * @param may the commands that the user may run now: measure, freeze, aim, change; not in lists
 */
record IndicatorJson(
        UUID id,
        UUID initiative,
        String name,
        IndicatorSubject subject,
        ResultArea area,
        ResultLevel level,
        String unit,
        Direction direction,
        @Nullable Baseline baseline,
        List<Target> targets,
        @Nullable Last last,
        @Nullable BigDecimal expected,
        Reading reading,
        String source,
        @Nullable String responsible,
        Frequency frequency,
        @Nullable LocalDate due,
        int series,
        @Nullable UUID asked,
        @Nullable List<String> may) {

    record Last(BigDecimal value, LocalDate on) {

        static @Nullable Last of(@Nullable Measurement it) {
            return it == null ? null : new Last(it.value(), it.on());
        }
    }

    static IndicatorJson of(
            RatedIndicator read, @Nullable String responsible, @Nullable UUID asked, @Nullable List<String> may) {
        Indicator it = read.indicator();
        return new IndicatorJson(
                it.id(),
                it.initiative(),
                it.name(),
                it.subject(),
                it.area(),
                it.level(),
                it.unit(),
                it.direction(),
                it.baseline(),
                it.running().targets(),
                Last.of(read.last()),
                read.expected(),
                read.reading(),
                it.source(),
                responsible,
                it.frequency(),
                read.due(),
                it.running().number(),
                asked,
                may);
    }
}
