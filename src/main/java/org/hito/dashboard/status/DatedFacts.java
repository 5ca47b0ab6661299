package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.finance.totals.FundingSummary;
import org.hito.initiative.schedule.DateMoves;
import org.hito.operation.year.RunningYear;
import org.hito.results.reading.RatedIndicator;

/** The records behind a status that have a day of their own, as they stood at the end of a past day, whenever they were typed. */
public record DatedFacts(
        LocalDate day,
        Map<UUID, RunningYear> years,
        Map<UUID, List<RatedIndicator>> indicators,
        Map<UUID, FundingSummary> funding) {

    /** @param recorded whether the other facts are those of that day. If not, they are left out */
    StatusFacts replaceIn(StatusFacts facts, boolean recorded) {
        UUID id = facts.initiative().id();
        return new StatusFacts(
                facts.initiative(),
                years.get(id),
                indicators.getOrDefault(id, List.of()),
                Objects.requireNonNull(funding.get(id)),
                recorded ? facts.projects() : List.of(),
                recorded ? facts.tasks() : List.of(),
                recorded ? facts.votes() : List.of(),
                recorded ? facts.moves() : DateMoves.Moves.NONE,
                recorded ? facts.next() : null);
    }
}
