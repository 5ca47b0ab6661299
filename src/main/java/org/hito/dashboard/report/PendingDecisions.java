package org.hito.dashboard.report;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.matter.UndecidedItems;
import org.hito.dashboard.timeline.Timeline;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.ProjectList;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the decisions that initiatives are waiting for: matters before a council, and projects due for the review that ends
 * a stage.
 */
@Component
public class PendingDecisions {

    public record PendingDecision(
            UUID initiative,
            boolean byCouncil,
            String title,
            String forum,
            LocalDate since,
            @Nullable LocalDate due,
            String path) {}

    static final Comparator<PendingDecision> ORDER = Comparator.comparing(PendingDecision::byCouncil)
            .reversed()
            .thenComparing(PendingDecision::due, Comparator.nullsLast(Comparator.<LocalDate>naturalOrder()))
            .thenComparing(PendingDecision::title);

    private static final Set<String> GATE_FORMS = Set.of("decide-gate", "decide-unmet");

    private final UndecidedItems items;
    private final TaskOperations tasks;
    private final ProjectList projects;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;
    private final ReportText text;

    PendingDecisions(
            UndecidedItems items,
            TaskOperations tasks,
            ProjectList projects,
            ItemTitles titles,
            CommunityCalendar calendar,
            ReportText text) {
        this.items = items;
        this.tasks = tasks;
        this.projects = projects;
        this.titles = titles;
        this.calendar = calendar;
        this.text = text;
    }

    /** Returns those that the current user may see: council matters first, then by due date. */
    List<PendingDecision> of(List<Timeline.Line> lines) {
        List<UUID> active = lines.stream()
                .map(Timeline.Line::initiative)
                .filter(it -> it.status().isActive())
                .map(InitiativeList.Row::id)
                .toList();
        return Stream.concat(councilMatters(active), gateReviews(active))
                .sorted(ORDER)
                .toList();
    }

    private Stream<PendingDecision> councilMatters(List<UUID> initiatives) {
        return items.of(initiatives).stream()
                .map(it -> new PendingDecision(
                        it.initiative(),
                        true,
                        titles.say(it.title()),
                        it.body(),
                        calendar.dayOf(it.submittedAt()),
                        day(it.deadline()),
                        it.round() == null ? "/initiatives/" + it.initiative() : "/rounds/" + it.round()));
    }

    private Stream<PendingDecision> gateReviews(List<UUID> initiatives) {
        Map<UUID, List<TaskRow>> reviews = tasks.openIn(initiatives).stream()
                .filter(it -> !it.held() && it.project() != null && GATE_FORMS.contains(it.form()))
                .collect(Collectors.groupingBy(it -> Objects.requireNonNull(it.project())));
        return projects.in(initiatives).stream()
                .flatMap(project -> reviews.getOrDefault(project.id(), List.of()).stream()
                        .map(task -> new PendingDecision(
                                project.initiative(),
                                false,
                                project.name(),
                                text.get("report.gate-review"),
                                calendar.dayOf(task.created()),
                                day(task.due()),
                                "/projects/" + project.id())));
    }

    private @Nullable LocalDate day(@Nullable Instant at) {
        return at == null ? null : calendar.dayOf(at);
    }
}
