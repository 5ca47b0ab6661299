package org.hito.dashboard.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.dashboard.Achievements;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.web.InitiativeRows.Line;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.jspecify.annotations.Nullable;

/**
 * The summary at the top of the home page: the initiatives by status and phase, what firms gained, and recent results.
 */
record HomeSummary(List<Line> lines, Achievements.Totals totals, List<RecentResults.Result> results) {

    /** @param phase null for the operation that follows the four phases */
    public record Stage(@Nullable Phase phase, List<Line> lines) {}

    /** The number of initiatives at each level that occurs, best first. */
    public Map<Level, Long> counts() {
        return lines.stream()
                .filter(it -> it.level() != Level.NOT_APPLICABLE)
                .collect(Collectors.groupingBy(Line::level, TreeMap::new, Collectors.counting()));
    }

    /** Sales of fewer firms are withheld from readers outside the team. */
    public int minSellers() {
        return Achievements.MIN_SELLERS;
    }

    public long closed() {
        return lines.size() - open().count();
    }

    /** Every open initiative is in exactly one stage, also while it is on hold. */
    public List<Stage> stages() {
        return Stream.concat(Stream.of(Phase.values()).map(this::stage), Stream.of(stage(null)))
                .toList();
    }

    /** Worst first. */
    public List<Line> attention() {
        return lines.stream()
                .filter(it -> it.level().needsAttention())
                .sorted(Comparator.comparing(Line::level).reversed())
                .toList();
    }

    public List<Line> withoutAlerts() {
        return open().filter(it -> !it.level().needsAttention()).toList();
    }

    private Stream<Line> open() {
        return lines.stream().filter(it -> it.row().status().open());
    }

    private Stage stage(@Nullable Phase phase) {
        return new Stage(phase, open().filter(it -> phaseOf(it.row()) == phase).toList());
    }

    private static @Nullable Phase phaseOf(InitiativeList.Row row) {
        boolean notStarted = row.phase() == null
                && row.milestones().stream().noneMatch(it -> it.status().approved());
        return notStarted ? Phase.MOBILISATION : row.phase();
    }
}
