package org.hito.initiative.schedule;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.platform.community.WorkingDays;

/**
 * The rule for setting and moving planned dates: a milestone cannot be planned before the previous open milestone or after
 * the next open one. Two may share a day. A milestone that was reached no longer constrains the others.
 */
public final class MilestonePlan {

    /** An open milestone and its day. */
    private record Planned(Phase phase, LocalDate day) {}

    /** @param workingDays from the old date to the new one; negative if it moves earlier */
    public record Move(Phase phase, LocalDate from, LocalDate to, int workingDays) {}

    private final List<Planned> open;

    private MilestonePlan(List<Planned> open) {
        this.open = List.copyOf(open);
    }

    /** The initial plan, from the dates known so far. */
    public static MilestonePlan first(SortedMap<Phase, LocalDate> days) {
        return new MilestonePlan(days.entrySet().stream()
                .map(it -> new Planned(it.getKey(), it.getValue()))
                .toList());
    }

    public static MilestonePlan of(List<Milestone> milestones) {
        return new MilestonePlan(milestones.stream()
                .filter(it -> !it.status().approved())
                .map(it -> new Planned(it.phase(), it.planned()))
                .toList());
    }

    /** The day of the open milestone before this one. */
    public Optional<LocalDate> earliest(Phase phase) {
        return open.stream()
                .filter(it -> it.phase().compareTo(phase) < 0)
                .reduce((before, nearer) -> nearer)
                .map(Planned::day);
    }

    /** The date of the next open milestone. */
    public Optional<LocalDate> latest(Phase phase) {
        return open.stream()
                .filter(it -> it.phase().compareTo(phase) > 0)
                .findFirst()
                .map(Planned::day);
    }

    /**
     * The changes caused by moving an open milestone to another day.
     *
     * @param following whether later milestones move by the same number of working days
     */
    public List<Move> moved(Phase phase, LocalDate to, boolean following, WorkingDays calendar) {
        if (open.stream().noneMatch(it -> it.phase() == phase)) {
            return List.of();
        }
        List<Move> moves = new ArrayList<>();
        int shift = 0;
        LocalDate last = to;
        for (Planned it : open) {
            if (it.phase() == phase) {
                shift = calendar.shift(it.day(), to);
                moves.add(new Move(phase, it.day(), to, shift));
            } else if (following && it.phase().compareTo(phase) > 0) {
                LocalDate shifted = calendar.plus(it.day(), shift);
                // Days off can put two milestones on the same day, but never swap them.
                last = shifted.isBefore(last) ? last : shifted;
                moves.add(new Move(it.phase(), it.day(), last, calendar.shift(it.day(), last)));
            }
        }
        return moves.stream().filter(it -> !it.from().equals(it.to())).toList();
    }

    /** The changes caused by moving all open milestones by these working days. */
    public List<Move> moved(int workingDays, WorkingDays calendar) {
        return open.stream()
                .map(it -> new Move(it.phase(), it.day(), calendar.plus(it.day(), workingDays), workingDays))
                .filter(it -> !it.from().equals(it.to()))
                .toList();
    }
}
