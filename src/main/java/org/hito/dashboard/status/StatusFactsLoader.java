package org.hito.dashboard.status;

import static java.util.stream.Collectors.groupingBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.matter.StalledVotes;
import org.hito.council.round.matter.StalledVotes.StalledVote;
import org.hito.dashboard.next.Escalations;
import org.hito.dashboard.status.StatusFacts.Vote;
import org.hito.finance.totals.FundingPeriods;
import org.hito.finance.totals.FundingSummary;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.schedule.DateMoves;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.RunningProject;
import org.hito.project.register.RunningProjects;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/**
 * Loads the data from which initiatives' statuses are computed, such as funding, indicators and overdue tasks. It runs
 * one query per kind of record, however many initiatives there are.
 */
@Component
class StatusFactsLoader {

    private final RunningYears years;
    private final RateIndicators indicators;
    private final FundingPeriods funding;
    private final RunningProjects projects;
    private final TaskOperations tasks;
    private final CommunityCalendar calendar;
    private final StalledVotes votes;
    private final Escalations escalations;
    private final DateMoves moves;
    private final Outlooks outlooks;

    StatusFactsLoader(
            RunningYears years,
            RateIndicators indicators,
            FundingPeriods funding,
            RunningProjects projects,
            TaskOperations tasks,
            CommunityCalendar calendar,
            StalledVotes votes,
            Escalations escalations,
            DateMoves moves,
            Outlooks outlooks) {
        this.years = years;
        this.indicators = indicators;
        this.funding = funding;
        this.projects = projects;
        this.tasks = tasks;
        this.calendar = calendar;
        this.votes = votes;
        this.escalations = escalations;
        this.moves = moves;
        this.outlooks = outlooks;
    }

    List<StatusFacts> load(List<Initiative> initiatives) {
        return RequestCache.read(
                new Key(initiatives.stream().map(Initiative::id).sorted().toList()), () -> read(initiatives));
    }

    private record Key(List<UUID> initiatives) {}

    private List<StatusFacts> read(List<Initiative> initiatives) {
        List<UUID> open = initiatives.stream()
                .filter(it -> it.status().open())
                .map(Initiative::id)
                .toList();
        Map<UUID, RunningYear> yearOf = years.of(open);
        Map<UUID, List<RatedIndicator>> indicatorsOf = indicators.latest(open);
        List<RunningProject> running = projects.of(open);
        Map<UUID, List<RunningProject>> projectsOf = running.stream().collect(groupingBy(RunningProject::initiative));
        Map<UUID, FundingSummary> fundingOf =
                funding.summaries(initiatives.stream().map(Initiative::id).toList(), calendar.today(), Map.of());
        Map<UUID, List<OverdueTask>> tasksOf = OverdueTask.among(tasks.openIn(open), calendar).stream()
                .collect(groupingBy(it -> Objects.requireNonNull(it.row().initiative())));
        Map<UUID, List<Vote>> votesOf = votes.of(open).stream()
                .map(this::vote)
                .collect(groupingBy(it -> it.matter().initiative()));
        Map<UUID, DateMoves.Moves> movesOf = moves.inAll(open);
        Map<UUID, Outlook> outlookOf = outlooks.of(initiatives.stream()
                .filter(it -> it.status() == InitiativeStatus.IN_CREATION)
                .toList());
        return initiatives.stream()
                .map(it -> new StatusFacts(
                        it,
                        yearOf.get(it.id()),
                        indicatorsOf.getOrDefault(it.id(), List.of()),
                        Objects.requireNonNull(fundingOf.get(it.id())),
                        projectsOf.getOrDefault(it.id(), List.of()),
                        tasksOf.getOrDefault(it.id(), List.of()),
                        votesOf.getOrDefault(it.id(), List.of()),
                        movesOf.getOrDefault(it.id(), DateMoves.Moves.NONE),
                        Optional.ofNullable(outlookOf.get(it.id()))
                                .map(Outlook::next)
                                .orElse(null)))
                .toList();
    }

    private Vote vote(StalledVote matter) {
        Instant from = matter.lapses() > 0 ? matter.since() : escalations.deadline(matter.since());
        return new Vote(matter, calendar.dayOf(from));
    }
}
