package org.hito.dashboard.web;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.DelayCalculator;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.dashboard.status.Level;
import org.hito.initiative.Initiatives;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.page.PhaseProgressLine;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Adds status and progress to the initiatives of a list. */
@Component
class InitiativeRows {

    /**
     * @param phases null if the reader may see only the name; so is {@code health}
     * @param lateBy working days
     * @param outlook null if the reader may see only the name, or if the page shows no dates
     */
    public record Line(
            InitiativeList.Row row,
            @Nullable PhaseProgressLine phases,
            @Nullable Health health,
            int lateBy,
            @Nullable Outlook outlook) {

        static Line unrated(InitiativeList.Row row) {
            return new Line(row, null, null, 0, null);
        }

        Line with(@Nullable Outlook dates) {
            return new Line(row, phases, health, lateBy, dates);
        }

        @Nullable
        LocalDate launch() {
            return outlook == null ? null : outlook.launch().day();
        }

        public Level level() {
            return health == null ? Level.NOT_APPLICABLE : health.overall();
        }

        /** The worst reason of each dimension, so that many late actions do not hide an overdue pledge. */
        public List<Health.Reason> mainReasons() {
            return Stream.ofNullable(health)
                    .flatMap(it -> it.dimensions().stream())
                    .flatMap(rating -> rating.reasons().stream().limit(1))
                    .sorted(Comparator.comparing(Health.Reason::level).reversed())
                    .toList();
        }
    }

    private static final int WORST = 8;

    private final InitiativeHealth health;
    private final InitiativeFrames frames;
    private final DelayCalculator delayCalculator;
    private final Initiatives initiatives;
    private final Outlooks outlooks;

    InitiativeRows(
            InitiativeHealth health,
            InitiativeFrames frames,
            DelayCalculator delayCalculator,
            Initiatives initiatives,
            Outlooks outlooks) {
        this.health = health;
        this.frames = frames;
        this.delayCalculator = delayCalculator;
        this.initiatives = initiatives;
        this.outlooks = outlooks;
    }

    List<Line> of(List<InitiativeList.Row> rows) {
        List<UUID> readable = readable(rows);
        Map<UUID, Health> statuses = readable.isEmpty() ? Map.of() : health.of(readable);
        return rows.stream()
                .map(row -> row.whole()
                        ? new Line(row, frames.line(row), statuses.get(row.id()), delayCalculator.of(row), null)
                        : Line.unrated(row))
                .toList();
    }

    /** Also has the steps and the expected dates. */
    List<Line> withOutlook(List<InitiativeList.Row> rows) {
        Map<UUID, Outlook> dates = outlooks.of(initiatives.all(readable(rows)));
        return of(rows).stream().map(it -> it.with(dates.get(it.row().id()))).toList();
    }

    private static List<UUID> readable(List<InitiativeList.Row> rows) {
        return rows.stream()
                .filter(InitiativeList.Row::whole)
                .map(InitiativeList.Row::id)
                .toList();
    }

    /** Rates all of these initiatives and keeps those with the worst status. */
    List<Line> worstFirst(List<InitiativeList.Row> rows) {
        return of(rows).stream()
                .sorted(Comparator.comparing(Line::level).reversed())
                .limit(WORST)
                .toList();
    }
}
