package org.hito.dashboard.report;

import java.util.List;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;

/**
 * What initiatives achieved in a report's period.
 *
 * @param indicators also those without a current measurement
 * @param actions those of approved plans
 */
public record PeriodResults(
        long indicatorsOnTarget, long indicators, long actionsDone, long actions, long projectsDelivered) {

    static final PeriodResults NONE = new PeriodResults(0, 0, 0, 0, 0);

    static PeriodResults of(List<RatedIndicator> indicators, @Nullable RunningYear year, long projectsDelivered) {
        List<YearAction> plan = year == null || year.year().approvedAt() == null ? List.of() : year.actions();
        return new PeriodResults(
                indicators.stream()
                        .filter(it -> it.reading() == Reading.ON_COURSE)
                        .count(),
                indicators.size(),
                plan.stream().filter(YearAction::done).count(),
                plan.size(),
                projectsDelivered);
    }

    PeriodResults plus(PeriodResults other) {
        return new PeriodResults(
                indicatorsOnTarget + other.indicatorsOnTarget,
                indicators + other.indicators,
                actionsDone + other.actionsDone,
                actions + other.actions,
                projectsDelivered + other.projectsDelivered);
    }
}
