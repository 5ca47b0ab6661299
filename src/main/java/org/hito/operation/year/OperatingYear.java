package org.hito.operation.year;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.rule.Outcome;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * A calendar year in which an initiative operates. It enforces its life cycle: the plan is approved before progress is
 * reported, and the year closes when the council has decided on its report.
 *
 * @param number such as 2027
 * @param firstQuarter the first quarter to report on; earlier ones were over when the year began
 * @param periods the number of reporting periods in the full year
 * @param reported the number of progress reports submitted
 * @param rests whether its process is paused because the initiative is on hold
 * @param goal what it should achieve, or null if not entered yet
 * @param outcome the council's latest decision: on the plan, then on the report
 * @param remarks the council's remarks on that decision, or null
 */
public record OperatingYear(
        UUID id,
        UUID initiative,
        int number,
        YearStatus status,
        int firstQuarter,
        int periods,
        int reported,
        boolean rests,
        @Nullable String goal,
        @Nullable Outcome outcome,
        @Nullable String remarks,
        Instant begunAt,
        @Nullable Instant approvedAt,
        @Nullable Instant closedAt) {

    private static final int MONTHS = 3;

    /** @param today its quarter is the first to report on, unless the year is in the future */
    public static OperatingYear begun(UUID initiative, int number, LocalDate today, Instant at) {
        int quarter = today.getYear() < number ? 1 : (today.getMonthValue() - 1) / MONTHS + 1;
        return new OperatingYear(
                UUID.randomUUID(),
                initiative,
                number,
                YearStatus.PLANNING,
                quarter,
                ReportingPeriod.QUARTERS,
                0,
                false,
                null,
                null,
                null,
                at,
                null,
                null);
    }

    public OperatingYear planned(String whatFor) {
        requireStatus(YearStatus.PLANNING);
        return with(status, reported, rests, whatFor, outcome, remarks, approvedAt, closedAt);
    }

    /** Records the council's decision on the plan or the report, whichever was submitted. */
    public OperatingYear decided(Outcome decision, @Nullable String newRemarks, Instant at) {
        if (status == YearStatus.PLANNING) {
            boolean approved = decision == Outcome.APPROVED || decision == Outcome.APPROVED_WITH_CONDITIONS;
            return approved
                    ? with(YearStatus.APPROVED, reported, rests, goal, decision, newRemarks, at, closedAt)
                    : with(status, reported, rests, goal, decision, newRemarks, approvedAt, closedAt);
        }
        requireStatus(YearStatus.REPORTED);
        return with(status, reported, rests, goal, decision, newRemarks, approvedAt, closedAt);
    }

    /** Throws unless the plan is approved and being carried out. */
    public OperatingYear requireUnderWay() {
        requireStatus(YearStatus.APPROVED);
        return this;
    }

    public OperatingYear quarterReported() {
        requireStatus(YearStatus.APPROVED);
        return with(status, reported + 1, rests, goal, outcome, remarks, approvedAt, closedAt);
    }

    public OperatingYear reportSubmitted() {
        requireStatus(YearStatus.APPROVED);
        return with(YearStatus.REPORTED, reported, rests, goal, outcome, remarks, approvedAt, closedAt);
    }

    public OperatingYear reportRecalled() {
        requireStatus(YearStatus.REPORTED);
        return with(YearStatus.APPROVED, reported, rests, goal, outcome, remarks, approvedAt, closedAt);
    }

    public OperatingYear closed(Instant at) {
        return with(YearStatus.CLOSED, reported, false, goal, outcome, remarks, approvedAt, at);
    }

    /** Reopens a year that was closed without a plan: its planning was discarded, or the initiative was not operating yet. */
    OperatingYear reopened(LocalDate today) {
        int quarter = begun(initiative, number, today, begunAt).firstQuarter();
        return new OperatingYear(
                id,
                initiative,
                number,
                YearStatus.PLANNING,
                quarter,
                periods,
                reported,
                false,
                goal,
                outcome,
                remarks,
                begunAt,
                null,
                null);
    }

    /** The year that runs among an initiative's open ones: the newest that has begun and has an approved plan, or else the oldest. */
    public static Optional<OperatingYear> running(List<OperatingYear> open, LocalDate today) {
        Comparator<OperatingYear> byNumber = Comparator.comparingInt(OperatingYear::number);
        return open.stream()
                .filter(it -> it.approvedAt != null && it.hasBegun(today))
                .max(byNumber)
                .or(() -> open.stream().min(byNumber));
    }

    public boolean hasBegun(LocalDate today) {
        return number <= today.getYear();
    }

    public OperatingYear amended(String newGoal) {
        return with(status, reported, rests, newGoal, outcome, remarks, approvedAt, closedAt);
    }

    /** Whether it was closed without an approved plan. */
    public boolean endedUnplanned() {
        return status == YearStatus.CLOSED && approvedAt == null;
    }

    public OperatingYear withPaused(boolean now) {
        return with(status, reported, now, goal, outcome, remarks, approvedAt, closedAt);
    }

    /** Whether its plan was approved before the year was imported into Hito. */
    public boolean approvedElsewhere() {
        return approvedAt != null && approvedAt.isBefore(begunAt);
    }

    public boolean open() {
        return status != YearStatus.CLOSED;
    }

    /** Whether the last decision was on the report rather than the plan. */
    public boolean reportDecided() {
        return status == YearStatus.CLOSED || closing();
    }

    /** Whether the council has decided that the initiative ends with this year. */
    public boolean closing() {
        return status == YearStatus.REPORTED && outcome == Outcome.REJECTED;
    }

    public OperatingYear withPeriods(int perYear) {
        requireStatus(YearStatus.PLANNING);
        return new OperatingYear(
                id,
                initiative,
                number,
                status,
                firstQuarter,
                perYear,
                reported,
                rests,
                goal,
                outcome,
                remarks,
                begunAt,
                approvedAt,
                closedAt);
    }

    boolean hasUnreportedPeriods() {
        return period(0).number() + reported <= periods;
    }

    /** The period of the report that follows this many earlier ones. */
    public ReportingPeriod period(int earlierReports) {
        return ReportingPeriod.ofQuarter(firstQuarter, periods).plus(earlierReports);
    }

    /** The period to report on next, or the last one once all are reported. */
    public ReportingPeriod nextPeriod() {
        return period(reported);
    }

    public String path() {
        return "/initiatives/" + initiative + "/years/" + number;
    }

    public LocalDate first() {
        return LocalDate.of(number, Month.JANUARY, 1);
    }

    public LocalDate last() {
        return first().plusYears(1).minusDays(1);
    }

    private void requireStatus(YearStatus expected) {
        if (status != expected) {
            throw new StateConflict("problem.year-is." + status, String.valueOf(number));
        }
    }

    private OperatingYear with(
            YearStatus nowAt,
            int quartersReported,
            boolean resting,
            @Nullable String whatFor,
            @Nullable Outcome decision,
            @Nullable String newRemarks,
            @Nullable Instant approved,
            @Nullable Instant closed) {
        return new OperatingYear(
                id,
                initiative,
                number,
                nowAt,
                firstQuarter,
                periods,
                quartersReported,
                resting,
                whatFor,
                decision,
                newRemarks,
                begunAt,
                approved,
                closed);
    }
}
