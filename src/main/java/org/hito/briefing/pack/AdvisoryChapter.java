package org.hito.briefing.pack;

import java.util.List;
import java.util.Optional;
import org.hito.council.body.Body;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.operation.year.query.VisibleYears;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads the current annual plan and the indicators for a chapter of an advisory council's meeting pack (the PDF for a
 * session). The council reviews them at every session.
 */
@Component
class AdvisoryChapter {

    public record View(@Nullable RunningYear running, List<RatedIndicator> indicators) {}

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final VisibleYears visibleYears;
    private final RunningYears years;
    private final RateIndicators indicators;

    AdvisoryChapter(
            Initiatives initiatives,
            InitiativeAccess access,
            VisibleYears visibleYears,
            RunningYears years,
            RateIndicators indicators) {
        this.initiatives = initiatives;
        this.access = access;
        this.visibleYears = visibleYears;
        this.years = years;
        this.indicators = indicators;
    }

    /** Empty for other bodies, and for a former adviser, who still sees the session but not the initiative. */
    Optional<View> of(Body body) {
        return Optional.ofNullable(body.initiative())
                .filter(id ->
                        body.advisory() && access.seesMoreThanName(initiatives.get(id)) && visibleYears.areReadable(id))
                .map(id -> new View(
                        years.of(List.of(id)).get(id),
                        indicators.latest(List.of(id)).getOrDefault(id, List.of())));
    }
}
