package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.toMap;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.agenda.NextSessions;
import org.hito.council.agenda.NextSessions.Next;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.list.InitiativeList.Row;
import org.hito.initiative.schedule.ExpectedMilestoneDate;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/** Provides the timeline's forecast date to the page on which an initiative's plan is changed. */
@Component
class MilestoneForecastProvider implements ExpectedMilestoneDate {

    private final InitiativeList list;
    private final TaskOperations tasks;
    private final RoundList rounds;
    private final NextSessions sessions;
    private final MilestoneForecastLoader milestoneForecastLoader;

    MilestoneForecastProvider(
            InitiativeList list,
            TaskOperations tasks,
            RoundList rounds,
            NextSessions sessions,
            MilestoneForecastLoader milestoneForecastLoader) {
        this.list = list;
        this.tasks = tasks;
        this.rounds = rounds;
        this.sessions = sessions;
        this.milestoneForecastLoader = milestoneForecastLoader;
    }

    @Override
    public Optional<LocalDate> of(Initiative initiative) {
        UUID id = initiative.id();
        List<Row> row = list
                .page(
                        new InitiativeList.Filter(null, null, initiative.reference(), false, false),
                        null,
                        PageLimit.DEFAULT)
                .items()
                .stream()
                .filter(it -> it.id().equals(id) && it.whole())
                .toList();
        Map<UUID, Next> next = initiative.body() == null
                ? Map.of()
                : sessions.of(Set.of(initiative.body())).values().stream().collect(toMap(it -> id, it -> it));
        return milestoneForecastLoader
                .of(row, tasks.openIn(Set.of(id)), rounds.openIn(Set.of(id)), next)
                .values()
                .stream()
                .flatMap(List::stream)
                .filter(it -> it.milestone().phase() == initiative.phase())
                .flatMap(it -> Optional.ofNullable(it.expected()).stream())
                .findFirst();
    }
}
