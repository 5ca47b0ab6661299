package org.hito.operation.plan;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An action in an initiative's annual plan.
 *
 * @param deliverable what it produces
 * @param owner the name of the responsible person
 * @param waits whether it starts when the previous action in the plan ends
 * @param waitsFor other actions of the plan that must end before it starts
 * @param money in pesos, or null if it costs nothing
 * @param indicator the indicator that measures its effect, or null
 * @param baseline the indicator's value before the action, as the plan states it, or null
 * @param progress in per cent
 * @param note the latest progress note, or null
 * @param spent its expenses in pesos, in the year's own response. It is null elsewhere, and where it would reveal a single expense
 */
@Schema(name = "Action")
public record YearAction(
        UUID id,
        String name,
        StrategicAxis axis,
        String deliverable,
        String owner,
        LocalDate start,
        LocalDate end,
        boolean waits,
        List<UUID> waitsFor,
        @Nullable BigDecimal money,
        @Nullable String indicator,
        @Nullable BigDecimal baseline,
        int progress,
        ActionStatus status,
        @Nullable String note,
        @Nullable BigDecimal spent) {

    static final int WHOLE = 100;
    private static final int DAYS = 366;

    /** Older frozen documents have no {@code waitsFor}. */
    public YearAction {
        waitsFor = List.copyOf(Objects.requireNonNullElse(waitsFor, List.of()));
    }

    /** Creates an action that has not started. */
    public static YearAction planned(
            StrategicAxis axis,
            String name,
            String deliverable,
            String owner,
            LocalDate start,
            LocalDate end,
            boolean waits,
            @Nullable BigDecimal money,
            @Nullable String indicator) {
        return new YearAction(
                UUID.randomUUID(),
                name,
                axis,
                deliverable,
                owner,
                start,
                end,
                waits,
                List.of(),
                money,
                indicator,
                null,
                0,
                ActionStatus.PLANNED,
                null,
                null);
    }

    public YearAction waitingFor(List<UUID> others) {
        return with(copy -> copy.waitsFor = others);
    }

    /** A copy that depends only on these actions, and not on the previous one in the plan. */
    YearAction waitingOnlyFor(List<UUID> others) {
        return with(copy -> {
            copy.waits = false;
            copy.waitsFor = others;
        });
    }

    public YearAction startingFrom(@Nullable BigDecimal value) {
        return with(copy -> copy.baseline = value);
    }

    public YearAction withSpent(@Nullable BigDecimal amount) {
        return with(copy -> copy.spent = amount);
    }

    /** A copy that costs what is not yet spent or, if no expense names it, the share that is not yet done. */
    YearAction withRemainingCost() {
        BigDecimal rest = money == null ? null : remaining(money).setScale(0, RoundingMode.HALF_UP);
        return with(copy -> copy.money = rest);
    }

    private BigDecimal remaining(BigDecimal cost) {
        return spent == null || spent.signum() == 0
                ? cost.multiply(BigDecimal.valueOf(WHOLE - progress)).movePointLeft(2)
                : cost.subtract(spent).max(BigDecimal.ZERO);
    }

    /** @param newNote the new note; null keeps the previous one */
    public YearAction progressed(int percent, @Nullable String newNote) {
        return with(copy -> {
            copy.progress = percent;
            copy.status = ActionStatus.at(percent);
            copy.note = newNote == null ? note : newNote;
        });
    }

    /** Moves the start to today if the action has started before its planned date. */
    public YearAction begunBy(LocalDate today) {
        return ahead() || !start.isAfter(today) ? this : moved(today, end);
    }

    public YearAction moved(LocalDate newStart, LocalDate newEnd) {
        return with(copy -> {
            copy.start = newStart;
            copy.end = newEnd;
        });
    }

    /** The days of that year before it starts, for the Gantt chart. */
    public int from(int year) {
        return start.getYear() < year ? 0 : start.getYear() > year ? DAYS : start.getDayOfYear() - 1;
    }

    /** Days of that year that it takes. */
    public int days(int year) {
        return Math.max(0, until(year) - from(year));
    }

    /** Days of that year until it ends. */
    public int until(int year) {
        return end.getYear() > year ? DAYS : end.getYear() < year ? 0 : end.getDayOfYear();
    }

    /** Whether any of its days fall in that year. */
    public boolean in(int year) {
        return days(year) > 0;
    }

    /** Whether it is unfinished after its end date. */
    public boolean late(LocalDate today) {
        return !done() && end.isBefore(today);
    }

    public boolean done() {
        return status == ActionStatus.DONE;
    }

    /** Whether it has no progress yet. */
    public boolean ahead() {
        return progress == 0;
    }

    private YearAction with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return new YearAction(
                id,
                name,
                axis,
                deliverable,
                owner,
                copy.start,
                copy.end,
                copy.waits,
                copy.waitsFor,
                copy.money,
                indicator,
                copy.baseline,
                copy.progress,
                copy.status,
                copy.note,
                copy.spent);
    }

    /** The components that may differ in a copy of an action. */
    private static final class Copy {
        private LocalDate start;
        private LocalDate end;
        private boolean waits;
        private List<UUID> waitsFor;
        private @Nullable BigDecimal money;
        private @Nullable BigDecimal baseline;
        private int progress;
        private ActionStatus status;
        private @Nullable String note;
        private @Nullable BigDecimal spent;

        Copy(YearAction original) {
            start = original.start;
            end = original.end;
            waits = original.waits;
            waitsFor = original.waitsFor;
            money = original.money;
            baseline = original.baseline;
            progress = original.progress;
            status = original.status;
            note = original.note;
            spent = original.spent;
        }
    }
}
