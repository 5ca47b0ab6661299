package org.hito.results.importing;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.results.indicator.Series;

/** Indicators for tests without a database. */
public final class TestIndicators {
    private TestIndicators() {}

    public static Indicator of(String name, String unit) {
        return new Indicator(
                UUID.randomUUID(),
                UUID.randomUUID(),
                IndicatorSubject.CLUSTER,
                name,
                ResultArea.SALES,
                ResultLevel.FINAL,
                unit,
                Direction.UP,
                "Encuesta",
                UUID.randomUUID(),
                Frequency.YEARLY,
                Instant.EPOCH,
                List.of(new Series(1, null, List.of())));
    }
}
