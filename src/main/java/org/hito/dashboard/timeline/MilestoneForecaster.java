package org.hito.dashboard.timeline;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts the milestone dates of one initiative from its remaining steps. Uses the pace of comparable initiatives, or that
 * of its own plan if there are too few. The director knows more than the steps show, so no forecast is earlier than the
 * planned date. Future phases take their planned duration, so a delay shifts them by the same number of days.
 */
public final class MilestoneForecaster {

    /** The reason for a forecast date. Each constant has a translated explanation. */
    public enum ForecastBasis {
        COUNCIL,
        SESSION,
        NO_SESSION,
        PLANNED,
        USUAL_PACE,
        OWN_PLAN,
        AFTER,
        RESTS,
        NO_DATE
    }

    /**
     * The actual or forecast date of a milestone.
     *
     * @param expected null if the milestone is reached or cannot be forecast: on hold indefinitely, closed, or waiting for a
     *     council with no convened session
     * @param left the steps that remain before submission
     * @param took the estimated duration of the phase in working days
     */
    public record MilestoneForecast(
            Milestone milestone,
            @Nullable LocalDate reached,
            @Nullable LocalDate expected,
            @Nullable ForecastBasis why,
            int left,
            int steps,
            int took) {}

    /**
     * The progress of the current phase.
     *
     * @param votes the end dates of open votes, by phase
     * @param session the date of the council's next session, or null if none is convened
     */
    record Progress(
            int left,
            int steps,
            Map<Phase, LocalDate> votes,
            @Nullable LocalDate session) {}

    private final Map<Phase, Integer> usual;
    private final CommunityCalendar calendar;
    private final WorkingDays days;

    MilestoneForecaster(Map<Phase, Integer> usual, CommunityCalendar calendar, WorkingDays days) {
        this.usual = usual;
        this.calendar = calendar;
        this.days = days;
    }

    List<MilestoneForecast> of(InitiativeList.Row initiative, Progress progress) {
        List<MilestoneForecast> stations = new ArrayList<>();
        LocalDate registered = calendar.dayOf(initiative.registeredAt());
        LocalDate planned = registered;
        LocalDate at = startDate(initiative);
        for (Milestone milestone : initiative.milestones()) {
            int own = days.workingDays(planned, milestone.planned());
            MilestoneForecast milestoneForecast = milestone.status().approved()
                    ? reached(milestone)
                    : at == null
                            ? unknown(milestone, initiative)
                            : open(milestone, at, own, milestone.phase() == initiative.phase(), progress);
            stations.add(milestoneForecast);
            // after an imported milestone, the plan starts on the registration date
            planned = milestone.broughtIn() ? registered : milestone.planned();
            // if a milestone has no forecast date, the later ones have none either
            at = milestoneForecast.reached() == null ? milestoneForecast.expected() : at;
        }
        return stations;
    }

    /** Returns the date from which the remaining work is forecast, or null if it is unknown. */
    private @Nullable LocalDate startDate(InitiativeList.Row initiative) {
        LocalDate today = calendar.today();
        LocalDate until = initiative.heldUntil();
        if (initiative.status() == InitiativeStatus.ON_HOLD) {
            return until == null || until.isBefore(today) ? null : until;
        }
        return initiative.status() == InitiativeStatus.CLOSED ? null : today;
    }

    private MilestoneForecast reached(Milestone it) {
        return new MilestoneForecast(
                it, it.decided() == null ? null : calendar.dayOf(it.decided()), null, null, 0, 0, 0);
    }

    private static MilestoneForecast unknown(Milestone it, InitiativeList.Row initiative) {
        ForecastBasis why = switch (initiative.status()) {
            case CLOSED -> null;
            case ON_HOLD -> ForecastBasis.RESTS;
            default -> ForecastBasis.NO_DATE;
        };
        return new MilestoneForecast(it, null, null, why, 0, 0, 0);
    }

    private MilestoneForecast open(Milestone it, LocalDate from, int own, boolean running, Progress progress) {
        LocalDate decided = progress.votes().get(it.phase());
        if (it.status() == MilestoneStatus.SUBMITTED && decided != null && !decided.isBefore(from)) {
            return new MilestoneForecast(it, null, decided, ForecastBasis.COUNCIL, 0, progress.steps(), 0);
        }
        if (it.status() == MilestoneStatus.HELD || it.status() == MilestoneStatus.SUBMITTED && progress.left() == 0) {
            // adjourned, or not voted on yet: the next step is a session
            LocalDate meets = progress.session();
            return new MilestoneForecast(
                    it,
                    null,
                    meets,
                    meets == null ? ForecastBasis.NO_SESSION : ForecastBasis.SESSION,
                    0,
                    progress.steps(),
                    0);
        }
        if (!running) {
            return new MilestoneForecast(
                    it, null, notBeforePlanned(it, days.plus(from, own)), ForecastBasis.AFTER, 0, 0, own);
        }
        int took = usual.getOrDefault(it.phase(), Math.max(1, own));
        int steps = Math.max(1, progress.steps());
        int rest = Math.max(1, Math.round((float) took * Math.min(progress.left(), steps) / steps));
        LocalDate reckoned = days.plus(from, rest);
        ForecastBasis why = !reckoned.isAfter(it.planned())
                ? ForecastBasis.PLANNED
                : usual.containsKey(it.phase()) ? ForecastBasis.USUAL_PACE : ForecastBasis.OWN_PLAN;
        return new MilestoneForecast(it, null, notBeforePlanned(it, reckoned), why, progress.left(), steps, took);
    }

    private static LocalDate notBeforePlanned(Milestone it, LocalDate reckoned) {
        return reckoned.isBefore(it.planned()) ? it.planned() : reckoned;
    }
}
