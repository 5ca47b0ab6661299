package org.hito.creation.progress;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.agenda.NextSessions;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.initiative.schedule.LaunchDates.LaunchDate;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.initiative.schedule.PhasePace;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.Todo;
import org.springframework.stereotype.Component;

/** Loads what {@link Forecaster} needs, whatever the reader may see of steps and votes. */
@Component
class OutlookReader implements Outlooks {

    private record Key(UUID initiative) {}

    private record Read(UUID initiative, Outlook outlook) {}

    private final ProgressReader progress;
    private final PhaseTimes times;
    private final StepTodos todos;
    private final LaunchDates launches;
    private final RoundList rounds;
    private final NextSessions sessions;
    private final Bodies bodies;
    private final CommunityCalendar calendar;
    private final WorkingDays days;

    OutlookReader(
            ProgressReader progress,
            PhaseTimes times,
            StepTodos todos,
            LaunchDates launches,
            RoundList rounds,
            NextSessions sessions,
            Bodies bodies,
            CommunityCalendar calendar,
            WorkingDays days) {
        this.progress = progress;
        this.times = times;
        this.todos = todos;
        this.launches = launches;
        this.rounds = rounds;
        this.sessions = sessions;
        this.bodies = bodies;
        this.calendar = calendar;
        this.days = days;
    }

    @Override
    public Map<UUID, Outlook> of(List<Initiative> initiatives) {
        Map<UUID, Initiative> byId =
                initiatives.stream().collect(Collectors.toMap(Initiative::id, it -> it, (one, _) -> one));
        return byId.isEmpty()
                ? Map.of()
                : RequestCache.all(
                                byId.keySet(),
                                Key::new,
                                Read::initiative,
                                ids -> read(ids.stream().map(byId::get).toList()))
                        .stream()
                        .collect(Collectors.toMap(Read::initiative, Read::outlook));
    }

    private List<Read> read(List<Initiative> initiatives) {
        List<Initiative> running = initiatives.stream()
                .filter(it -> it.status().open()
                        && it.phase() != null
                        && !it.milestone(it.phase()).status().approved())
                .toList();
        List<UUID> creating = ids(initiatives.stream()
                .filter(it -> it.status().open() && !it.hasOperated())
                .toList());
        Map<UUID, List<PhaseTimes.Hold>> holds = creating.isEmpty() ? Map.of() : times.holds(creating);
        Function<Initiative, Forecaster> forecaster =
                it -> new Forecaster(it, holds.getOrDefault(it.id(), List.of()), calendar, days);

        List<Initiative> undecided = initiatives.stream()
                .filter(it -> it.status().open()
                        && it.milestones().stream()
                                .anyMatch(one -> !one.status().approved()))
                .toList();
        Map<UUID, Forecaster.Council> councils = undecided.isEmpty() ? Map.of() : councils(undecided);
        Function<Initiative, Forecaster.Council> council =
                it -> councils.getOrDefault(it.id(), new Forecaster.Council(0, Map.of(), null));
        Map<UUID, PhasePace> paces = running.isEmpty() ? Map.of() : paces(running, forecaster, council);
        Map<UUID, LaunchDate> launchDates =
                launches.of(ids(initiatives)).stream().collect(Collectors.toMap(LaunchDate::initiative, it -> it));
        return initiatives.stream()
                .map(it -> new Read(
                        it.id(),
                        forecaster
                                .apply(it)
                                .outlook(
                                        Objects.requireNonNull(launchDates.get(it.id())),
                                        paces.get(it.id()),
                                        council.apply(it))))
                .toList();
    }

    private Map<UUID, PhasePace> paces(
            List<Initiative> running,
            Function<Initiative, Forecaster> forecaster,
            Function<Initiative, Forecaster.Council> council) {
        ProgressReader.Loaded loaded = progress.load(ids(running));

        Map<UUID, List<Todo>> assigned =
                todos.in(ids(running)).stream().collect(Collectors.groupingBy(Todo::initiative));
        Map<Phase, Integer> usual = times.usual();
        return running.stream().collect(Collectors.toMap(Initiative::id, it -> {
            Phase phase = Objects.requireNonNull(it.phase());
            PhaseProgress steps = loaded.of(it, phase);
            return new PhasePace(
                    steps.count().done(),
                    steps.written(assigned.getOrDefault(it.id(), List.of())),
                    steps.count().total(),
                    forecaster.apply(it).elapsed(loaded.began(it)),
                    forecaster.apply(it).plannedLength(phase),
                    usual.get(phase),
                    forecaster.apply(it).votingTime(council.apply(it)));
        }));
    }

    private Map<UUID, Forecaster.Council> councils(List<Initiative> initiatives) {
        List<Initiative> waiting = initiatives.stream()
                .filter(it -> it.milestones().stream()
                        .anyMatch(one -> !one.status().open() && !one.status().approved()))
                .toList();
        List<RoundList.Open> votes = waiting.isEmpty() ? List.of() : rounds.openOnMilestones(ids(waiting));
        Map<UUID, NextSessions.Next> next = waiting.isEmpty()
                ? Map.of()
                : sessions.of(waiting.stream()
                        .flatMap(it -> Stream.ofNullable(it.body()))
                        .toList());
        Map<UUID, Integer> votingDays = bodies.all().stream()
                .collect(Collectors.toMap(Body::id, it -> it.rule().workingDaysOpen()));
        return initiatives.stream()
                .collect(Collectors.toMap(
                        Initiative::id,
                        it -> new Forecaster.Council(
                                Optional.ofNullable(it.body())
                                        .map(votingDays::get)
                                        .orElse(0),
                                votes.stream()
                                        .filter(vote -> vote.initiative().equals(it.id()))
                                        .collect(Collectors.toMap(
                                                vote -> Objects.requireNonNull(vote.phase()),
                                                vote -> calendar.dayOf(vote.deadline()),
                                                (one, _) -> one)),
                                Optional.ofNullable(it.body())
                                        .map(next::get)
                                        .map(session -> calendar.dayOf(session.planned()))
                                        .orElse(null))));
    }

    private static List<UUID> ids(List<Initiative> initiatives) {
        return initiatives.stream().map(Initiative::id).toList();
    }
}
