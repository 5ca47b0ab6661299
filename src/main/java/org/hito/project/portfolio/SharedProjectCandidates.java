package org.hito.project.portfolio;

import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.council.round.roll.ProjectCandidates;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Priorities;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.text.Excerpts;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Offers shared projects to a council's vote on priorities, and tells each team its result. */
@Component
class SharedProjectCandidates implements ProjectCandidates {

    private static final int NOTE_LENGTH = 200;
    private static final String NOTICE = "project.priority.";

    private final SharedSummaries summaries;
    private final Initiatives initiatives;
    private final Projects projects;
    private final InAppNotifications notifications;

    SharedProjectCandidates(
            SharedSummaries summaries, Initiatives initiatives, Projects projects, InAppNotifications notifications) {
        this.summaries = summaries;
        this.initiatives = initiatives;
        this.projects = projects;
        this.notifications = notifications;
    }

    @Override
    public List<Choice.Option> eligible(UUID body) {
        return options(summaries.lackingMoney(body, false));
    }

    @Override
    public List<Choice.Option> offered(UUID body) {
        return options(summaries.lackingMoney(body, true));
    }

    /** Namesakes get their initiative's name, because ballots and minutes show only names. */
    private List<Choice.Option> options(List<SharedSummary> shared) {
        Map<UUID, String> homes =
                initiatives.names(shared.stream().map(SharedSummary::initiative).toList());
        Map<String, Long> named =
                shared.stream().collect(Collectors.groupingBy(SharedSummary::name, Collectors.counting()));
        return shared.stream()
                .map(it -> new Choice.Option(
                        named.getOrDefault(it.name(), 0L) > 1
                                ? it.name() + " (" + homes.get(it.initiative()) + ")"
                                : it.name(),
                        homes.get(it.initiative()) + ". " + Excerpts.wholeWordsWithin(it.description(), NOTE_LENGTH),
                        null,
                        null,
                        it.id(),
                        it.toFinance().setScale(0, RoundingMode.UP).longValueExact()))
                .toList();
    }

    /** The result of a runoff or a reopened vote replaces the earlier notice. */
    @Override
    public void ranked(Item item, UUID id, Priorities.Rank rank) {
        Project project = projects.get(id);
        Map<String, String> about =
                Map.of("path", "/projects/" + id, "matter", item.subject().toString());
        for (Priorities.Standing earlier : Priorities.Standing.values()) {
            notifications.withdraw(NOTICE + earlier, project.initiative(), about);
        }
        Map<String, Object> args = new HashMap<>(about);
        args.put("name", project.name());
        args.put("place", Objects.toString(rank.place(), ""));
        notifications.put(
                Stream.of(TeamRole.DIRECTOR, TeamRole.PROFESSIONAL, TeamRole.SECRETARY)
                        .map(it -> InAppNotifications.key(it.modelName(), project.initiative()))
                        .toList(),
                NOTICE + rank.standing(),
                args,
                project.initiative());
    }
}
