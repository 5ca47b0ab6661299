package org.hito.creation.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.initiative.schedule.LaunchDates.LaunchDate;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlook.Basis;
import org.hito.initiative.schedule.Outlook.Launch;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.initiative.schedule.PhasePace;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts the milestones and the launch of one initiative. The running phase ends as {@link PhasePace} estimates, plus the
 * time of the vote. Everything later takes its planned time, and so moves with it.
 */
final class Forecaster {

    /**
     * What the council contributes to a date.
     *
     * @param votingDays the working days for which its written votes stay open
     * @param votes the last days of the open votes on milestones
     * @param session the day of its next session, or null if none is convened
     */
    record Council(
            int votingDays,
            Map<Phase, LocalDate> votes,
            @Nullable LocalDate session) {}

    private final Initiative initiative;
    private final List<PhaseTimes.Hold> holds;
    private final CommunityCalendar calendar;
    private final WorkingDays days;

    Forecaster(Initiative initiative, List<PhaseTimes.Hold> holds, CommunityCalendar calendar, WorkingDays days) {
        this.initiative = initiative;
        this.holds = holds;
        this.calendar = calendar;
        this.days = days;
    }

    /** @param pace that of the running phase, or null if none is running */
    Outlook outlook(LaunchDate launchDate, @Nullable PhasePace pace, Council council) {
        List<MilestoneForecast> milestones = new ArrayList<>();
        DayRange from = start();
        Phase running = initiative.phase();
        Launch launch = new Launch(null, null, null);
        for (Milestone milestone : initiative.milestones()) {
            if (milestone.phase() == Phase.IMPLEMENTATION) {
                launch = launch(launchDate, from);
                from = launch.held() == null ? launch.forecast() : from;
            }
            MilestoneForecast forecast = forecast(milestone, from, milestone.phase() == running ? pace : null, council);
            milestones.add(forecast);
            // The running phase goes on while an earlier milestone is reopened.
            boolean passed = milestone.status().approved()
                    || (running != null && milestone.phase().compareTo(running) < 0);
            from = passed ? from : forecast.forecast();
        }
        return new Outlook(List.copyOf(milestones), launch, running, pace);
    }

    /** In calendar days. Phase IV begins with a launch on its derived day, so that a later one moves the last milestone. */
    int plannedLength(Phase phase) {
        Milestone before =
                phase == Phase.MOBILISATION ? null : initiative.milestones().get(phase.ordinal() - 1);
        LocalDate begins = before == null || before.broughtIn() ? registered() : before.planned();
        boolean followsLaunch = phase == Phase.IMPLEMENTATION && !launchedElsewhere();
        long length =
                ChronoUnit.DAYS.between(begins, initiative.milestone(phase).planned());
        if (before == null || before.status().approved()) {
            // A hold that has ended has moved this milestone, but not the day from which its phase counts.
            Instant since = before == null || before.decided() == null ? initiative.registeredAt() : before.decided();
            length -= heldDays(it -> it.ended() != null && !it.since().isBefore(since));
        }
        return (int) Math.max(0, length - (followsLaunch ? LaunchDates.DAYS_AFTER_MILESTONE : 0));
    }

    /** The calendar days of a written vote that opens today. */
    int votingTime(Council council) {
        return (int) ChronoUnit.DAYS.between(calendar.today(), days.plus(calendar.today(), council.votingDays()));
    }

    /** The calendar days since then, without holds. */
    int elapsed(Instant began) {
        return (int) Math.max(
                0,
                ChronoUnit.DAYS.between(calendar.dayOf(began), calendar.today())
                        - heldDays(it -> !it.since().isBefore(began)));
    }

    private long heldDays(Predicate<PhaseTimes.Hold> counted) {
        return holds.stream()
                .filter(counted)
                .mapToLong(it -> ChronoUnit.DAYS.between(
                        calendar.dayOf(it.since()), it.ended() == null ? calendar.today() : calendar.dayOf(it.ended())))
                .sum();
    }

    /** The day on which the remaining work can begin, or null if it is unknown. */
    private @Nullable DayRange start() {
        LocalDate until = initiative.heldUntil();
        if (initiative.status() == InitiativeStatus.ON_HOLD) {
            return until == null || until.isBefore(calendar.today()) ? null : DayRange.of(until);
        }
        return initiative.status().open() ? DayRange.of(calendar.today()) : null;
    }

    private Launch launch(LaunchDate date, @Nullable DayRange third) {
        if (initiative.launchedOn() != null || third == null) {
            return new Launch(launchedElsewhere() ? null : date.planned(), initiative.launchedOn(), null);
        }
        return new Launch(
                date.planned(),
                null,
                date.isFixed(initiative)
                        ? third.notBefore(date.planned())
                        : third.map(it -> it.plusDays(LaunchDates.DAYS_AFTER_MILESTONE)));
    }

    private MilestoneForecast forecast(
            Milestone it, @Nullable DayRange from, @Nullable PhasePace pace, Council council) {
        if (it.status().approved()) {
            return new MilestoneForecast(it, it.decided() == null ? null : calendar.dayOf(it.decided()), null, null);
        }
        if (from == null) {
            return new MilestoneForecast(it, null, null, whyUnknown());
        }
        if (!it.status().open()) {
            return withCouncil(it, from.earliest(), council);
        }
        if (pace == null) {
            return new MilestoneForecast(
                    it, null, from.map(day -> day.plusDays(plannedLength(it.phase()))), Basis.AFTER);
        }
        DayRange submission = new DayRange(
                from.earliest().plusDays(pace.fewestDays()), from.latest().plusDays(pace.mostDays()));
        return new MilestoneForecast(
                it, null, submission.map(day -> days.plus(day, council.votingDays())), Basis.STEPS);
    }

    private static MilestoneForecast withCouncil(Milestone it, LocalDate from, Council council) {
        LocalDate vote = council.votes().get(it.phase());
        if (it.status() == MilestoneStatus.SUBMITTED && vote != null) {
            return new MilestoneForecast(it, null, DayRange.of(vote).notBefore(from), Basis.COUNCIL);
        }
        LocalDate session = council.session();
        return session == null
                ? new MilestoneForecast(it, null, null, Basis.NO_SESSION)
                : new MilestoneForecast(it, null, DayRange.of(session).notBefore(from), Basis.SESSION);
    }

    private @Nullable Basis whyUnknown() {
        return switch (initiative.status()) {
            case CLOSED -> null;
            case ON_HOLD -> start() == null ? Basis.RESTS : Basis.NO_DATE;
            default -> Basis.NO_DATE;
        };
    }

    private boolean launchedElsewhere() {
        LocalDate held = initiative.launchedOn();
        return held != null && initiative.milestone(Phase.STRUCTURING).broughtIn() && !held.isAfter(registered());
    }

    private LocalDate registered() {
        return calendar.dayOf(initiative.registeredAt());
    }
}
