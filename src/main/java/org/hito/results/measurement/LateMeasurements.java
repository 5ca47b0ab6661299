package org.hito.results.measurement;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.MeasurementSchedule;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Opens a task for each overdue measurement. The indicator's id is the business key of the process
 * {@code indicator-measurement}.
 */
@Component
public class LateMeasurements {

    public static final String PROCESS = "indicator-measurement";

    private static final String MEASURED = "results.indicator-measured";

    private final Indicators indicators;
    private final Measurements measurements;
    private final Processes processes;
    private final CommunityCalendar calendar;
    private final LateMeasurementTable table;
    private final MeasurementSchedule schedule;
    private final Initiatives initiatives;
    private final JobItems items;

    LateMeasurements(
            Indicators indicators,
            Measurements measurements,
            Processes processes,
            CommunityCalendar calendar,
            LateMeasurementTable table,
            MeasurementSchedule schedule,
            Initiatives initiatives,
            JobItems items) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.processes = processes;
        this.calendar = calendar;
        this.table = table;
        this.schedule = schedule;
        this.initiatives = initiatives;
        this.items = items;
    }

    /** Opens a task for each overdue measurement that has none. Running it on a second instance creates no duplicates. */
    @OnTheHour
    public void openOverdueTasks() {
        schedule.refreshAll();
        Map<UUID, Measurement> newest = measurements.newest();
        items.forEach(
                "measurements",
                indicators.operating(),
                it -> new JobItem(it.id(), it.initiative()),
                it -> lacksTask(it, due(it, newest.get(it.id()))),
                it -> review(it.id()));
    }

    private boolean lacksTask(Indicator it, LocalDate due) {
        return calendar.past(due) && !table.asksFor(it.id(), due);
    }

    /** Updates the due date and the task after an indicator or measurement was corrected. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void review(UUID id) {
        schedule.refresh(id);
        for (Indicator it : indicators.withIds(List.of(id))) {
            LocalDate due = due(it, measurements.latest(List.of(id)).get(id));
            if (!table.asksFor(id, due)) {
                cancelTask(id);
            }
            if (initiatives.get(it.initiative()).status() == InitiativeStatus.OPERATING) {
                openTaskIfLate(it, due);
            }
        }
    }

    /** When the indicator's next measurement is due. */
    LocalDate dueOn(Indicator it) {
        return due(it, measurements.latest(List.of(it.id())).get(it.id()));
    }

    private LocalDate due(Indicator it, @Nullable Measurement newest) {
        return it.due(day(it, newest), calendar.dayOf(it.followedSince()));
    }

    private void openTaskIfLate(Indicator it, LocalDate due) {
        if (calendar.past(due) && table.add(it.id(), due)) {
            processes.start(
                    PROCESS,
                    it.id().toString(),
                    Map.of("initiativeId", it.initiative().toString()));
        }
    }

    /** Only a measurement of the current series counts. */
    private static @Nullable LocalDate day(Indicator it, @Nullable Measurement newest) {
        return newest != null && newest.series() == it.running().number() ? newest.on() : null;
    }

    /** Called when the measurement was recorded through its task. */
    void taskCompleted(UUID indicator) {
        table.remove(indicator);
    }

    /** Ends the open task, because the indicator was measured without it or is annulled. */
    public void cancelTask(UUID indicator) {
        if (table.remove(indicator)) {
            processes.sendMessage(MEASURED, PROCESS, indicator.toString(), Map.of());
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        table.of(event.initiative()).forEach(this::cancelTask);
    }
}
