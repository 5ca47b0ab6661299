package org.hito.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.operation.year.query.VisibleYears;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads the summary on the overview page of an operating initiative: the current year, its next actions and the worst
 * indicators.
 */
@Component
public class OperatingSummary {

    private static final int ACTIONS = 3;
    private static final int INDICATORS = 4;
    private static final List<Reading> WORST_FIRST =
            List.of(Reading.OFF_COURSE, Reading.BEHIND, Reading.ON_COURSE, Reading.NO_DATA);

    /**
     * @param running null if no year is running, or if the reader is recused from it
     * @param actions the unfinished actions that are due first
     * @param indicators the indicators with the worst readings
     */
    public record View(
            @Nullable RunningYear running,
            List<YearAction> actions,
            List<RatedIndicator> indicators,
            long indicatorsOnTarget,
            int indicatorCount) {}

    private final RunningYears years;
    private final RateIndicators indicators;
    private final VisibleYears visibleYears;

    OperatingSummary(RunningYears years, RateIndicators indicators, VisibleYears visibleYears) {
        this.years = years;
        this.indicators = indicators;
        this.visibleYears = visibleYears;
    }

    /** Empty during creation and after closing. The caller has checked that the reader sees the initiative. */
    public Optional<View> of(Initiative initiative) {
        if (initiative.phase() != null
                || initiative.status() == InitiativeStatus.REGISTERED
                || !initiative.status().open()) {
            return Optional.empty();
        }
        UUID id = initiative.id();
        boolean recused = !visibleYears.areReadable(id);
        RunningYear year = recused ? null : years.of(List.of(id)).get(id);
        List<RatedIndicator> readings = indicators.latest(List.of(id)).getOrDefault(id, List.of());
        return Optional.of(new View(
                year,
                year == null ? List.of() : dueFirst(year.actions()),
                readings.stream()
                        .sorted(Comparator.comparing(it -> WORST_FIRST.indexOf(it.reading())))
                        .limit(INDICATORS)
                        .toList(),
                readings.stream()
                        .filter(it -> it.reading() == Reading.ON_COURSE)
                        .count(),
                readings.size()));
    }

    private static List<YearAction> dueFirst(List<YearAction> actions) {
        return actions.stream()
                .filter(it -> !it.done())
                .sorted(Comparator.comparing(YearAction::end))
                .limit(ACTIONS)
                .toList();
    }
}
