package org.hito.initiative.schedule;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's progress and its planned and expected dates. It is the same for every reader.
 *
 * @param milestones all four, in order
 * @param phase the one that it entered last; null outside creation
 * @param pace null unless a phase is running
 */
public record Outlook(
        List<MilestoneForecast> milestones,
        Launch launch,
        @Nullable Phase phase,
        @Nullable PhasePace pace) {

    /** The reason for a forecast, or for its absence. Each constant has a translated explanation. */
    public enum Basis {
        COUNCIL,
        SESSION,
        NO_SESSION,
        STEPS,
        AFTER,
        RESTS,
        NO_DATE
    }

    /**
     * @param forecast null if it is reached or cannot be forecast: on hold indefinitely, closed, or waiting for a council
     *     with no convened session
     * @param why null if it is reached, or the initiative is closed
     */
    public record MilestoneForecast(
            Milestone milestone,
            @Nullable LocalDate reached,
            @Nullable DayRange forecast,
            @Nullable Basis why) {

        public @Nullable LocalDate expected() {
            return forecast == null ? null : forecast.middle();
        }

        public long daysLate() {
            return forecast == null ? 0 : forecast.daysAfter(milestone.planned());
        }
    }

    /**
     * @param planned null if it took place before the initiative was imported
     * @param held the day on which it took place, or null
     * @param forecast null once it has taken place, and if the third milestone has none
     */
    @Schema(name = "InitiativeLaunch")
    public record Launch(
            @Nullable LocalDate planned,
            @Nullable LocalDate held,
            @Nullable DayRange forecast) {

        /** The day on which it took place, or else the middle of its forecast. */
        public @Nullable LocalDate day() {
            return forecast == null ? held : forecast.middle();
        }

        public long daysLate() {
            return forecast == null || planned == null ? 0 : forecast.daysAfter(planned);
        }
    }

    /** The first milestone from its phase on that is not approved. Null if there is none, or the initiative is closed. */
    public @Nullable MilestoneForecast next() {
        return milestones.stream()
                .skip(phase == null ? 0 : phase.ordinal())
                .filter(it -> it.why() != null)
                .findFirst()
                .orElse(null);
    }

    public MilestoneForecast of(Phase phase) {
        return milestones.get(phase.ordinal());
    }

    /** Whether the third milestone is approved, and the launch has not taken place. */
    public boolean awaitsLaunch() {
        return launch.held() == null
                && next() != null
                && of(Phase.STRUCTURING).milestone().status().approved();
    }
}
