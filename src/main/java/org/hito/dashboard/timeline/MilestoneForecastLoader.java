package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.hito.council.agenda.NextSessions.Next;
import org.hito.council.round.RoundList.Open;
import org.hito.dashboard.timeline.MilestoneForecaster.MilestoneForecast;
import org.hito.dashboard.timeline.MilestoneForecaster.Progress;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList.Row;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Forecasts the milestone dates of several initiatives from their open tasks, open votes and next sessions. */
@Component
class MilestoneForecastLoader {

    /** Not counted, because a council would learn from the count that a check has found a gap. */
    private static final String JUSTIFICATION = "UserTask_JustifyGaps";

    private final PhaseDurations phaseDurations;
    private final Models models;
    private final CommunityCalendar calendar;
    private final WorkingDays days;

    MilestoneForecastLoader(
            PhaseDurations phaseDurations, Models models, CommunityCalendar calendar, WorkingDays days) {
        this.phaseDurations = phaseDurations;
        this.models = models;
        this.calendar = calendar;
        this.days = days;
    }

    /**
     * Returns the forecasts by initiative id.
     *
     * @param open the initiatives' open tasks
     * @param votes the open rounds
     * @param sessions the next convened session of each initiative's council, if any
     */
    Map<UUID, List<MilestoneForecast>> of(
            List<Row> rows, List<TaskRow> open, List<Open> votes, Map<UUID, Next> sessions) {
        Map<UUID, List<TaskRow>> openBy =
                open.stream().collect(groupingBy(it -> Objects.requireNonNull(it.initiative())));

        MilestoneForecaster milestoneForecaster = new MilestoneForecaster(phaseDurations.medians(), calendar, days);
        Function<Row, Progress> progress =
                it -> progress(it, openBy.getOrDefault(it.id(), List.of()), votes, sessions.get(it.id()));
        return rows.stream().collect(toMap(Row::id, it -> milestoneForecaster.of(it, progress.apply(it))));
    }

    private Progress progress(Row initiative, List<TaskRow> open, List<Open> votes, @Nullable Next session) {
        Map<Phase, LocalDate> last = votes.stream()
                .filter(it -> initiative.id().equals(it.initiative()) && it.phase() != null)
                .collect(toMap(
                        it -> Objects.requireNonNull(it.phase()),
                        it -> calendar.dayOf(it.deadline()),
                        (one, other) -> one.isAfter(other) ? one : other));
        LocalDate meets = session == null ? null : calendar.dayOf(session.planned());
        Phase phase = initiative.phase();
        if (phase == null) {
            return new Progress(0, 0, last, meets);
        }
        String model = "phase-" + phase.name().toLowerCase(Locale.ROOT);
        List<TaskRow> inPhase =
                open.stream().filter(it -> it.process().equals(model)).toList();
        int left = inPhase.stream()
                .mapToInt(it -> (int) models.defaultPath(it.processDefinition(), it.element()).stream()
                        .filter(step -> !step.equals(JUSTIFICATION))
                        .count())
                .max()
                .orElse(0);
        int all = inPhase.stream()
                .map(TaskRow::processDefinition)
                .findFirst()
                .or(() -> models.latestId(model))
                .map(it -> models.defaultPath(it, null).size())
                .orElse(0);
        return new Progress(left, all, last, meets);
    }
}
