package org.hito.results.measurement.process;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.LateMeasurementTable;
import org.hito.results.measurement.LateMeasurements;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.stereotype.Component;

/** Assigns overdue-measurement tasks to the initiative's team, and names them after the indicator. */
@Component
class MeasurementTasks implements TaskScopes, TaskSubjects {

    private final Indicators indicators;
    private final LateMeasurementTable late;
    private final CommunityCalendar calendar;

    MeasurementTasks(Indicators indicators, LateMeasurementTable late, CommunityCalendar calendar) {
        this.indicators = indicators;
        this.late = late;
        this.calendar = calendar;
    }

    @Override
    public Set<String> processes() {
        return Set.of(LateMeasurements.PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        UUID indicator = UUID.fromString(businessKey);
        UUID initiative = indicators.ofTask(indicator).initiative();
        return new TaskScope(
                initiative,
                null,
                calendar.endOf(late.due(indicator)),
                Map.of("director", initiative, "professional", initiative));
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return indicators.withIds(businessKeys.stream().map(UUID::fromString).toList()).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), Indicator::name));
    }
}
