package org.hito.assurance.readers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.hito.workflow.task.MyTasks;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Explains the current user's access to initiatives. It has no access rule of its own: it asks the classes that guard
 * initiatives, projects, rounds and tasks.
 */
@Component
class AccessExplainer {

    /** Both are texts in the language of the request. */
    record Reason(UUID initiative, String through, String covers) {}

    private final InitiativeAccess initiativeAccess;
    private final Team team;
    private final ProjectAccess projectAccess;
    private final Projects projects;
    private final RoundList rounds;
    private final MyTasks myTasks;
    private final CurrentUser currentUser;
    private final MessageSource messages;

    AccessExplainer(
            InitiativeAccess initiativeAccess,
            Team team,
            ProjectAccess projectAccess,
            Projects projects,
            RoundList rounds,
            MyTasks myTasks,
            CurrentUser currentUser,
            MessageSource messages) {
        this.initiativeAccess = initiativeAccess;
        this.team = team;
        this.projectAccess = projectAccess;
        this.projects = projects;
        this.rounds = rounds;
        this.myTasks = myTasks;
        this.currentUser = currentUser;
        this.messages = messages;
    }

    List<Reason> explain(List<Initiative> initiatives) {
        Map<UUID, Sight> sights = initiativeAccess.sights(initiatives);
        List<Reason> reasons = new ArrayList<>();
        for (Initiative it : initiatives) {
            Sight sight = sights.getOrDefault(it.id(), Sight.NONE);
            positions(it, sight)
                    .forEach(position -> reasons.add(new Reason(it.id(), position, text("readers.covers." + sight))));
        }
        Set<UUID> partlyHidden = having(sights, Sight.BODY, Sight.ADVISER, Sight.NAME, Sight.NONE);
        if (!partlyHidden.isEmpty()) {
            Stream.of(groups(), ofProjects(projectAccess.decided(), "gate"), tasks(sights.keySet()))
                    .flatMap(it -> it)
                    .filter(it -> partlyHidden.contains(it.initiative()))
                    .forEach(reasons::add);
            Set<UUID> withoutSeat = having(sights, Sight.NAME, Sight.NONE);
            ofProjects(projectAccess.shown(), "sheet")
                    .filter(it -> withoutSeat.contains(it.initiative()))
                    .forEach(reasons::add);
            rounds.initiativesWithVisibleRounds(having(sights, Sight.ADVISER, Sight.NAME, Sight.NONE))
                    .forEach(it -> reasons.add(reason(it, "round")));
        }
        return reasons;
    }

    private Stream<String> positions(Initiative initiative, Sight sight) {
        return switch (sight) {
            case AUDIT -> Stream.of(text("readers.through.role", text("Role.AUDITOR")));
            case NAME -> Stream.of(text("readers.through.role", text("Role.ADMINISTRATOR")));
            case TEAM -> Stream.concat(teamRoles(initiative), seats(initiative));
            case BODY, ADVISER -> seats(initiative);
            case NONE -> Stream.empty();
        };
    }

    private Stream<String> teamRoles(Initiative initiative) {
        return team.membershipsOf(currentUser.person()).stream()
                .filter(it -> it.initiative().equals(initiative.id()))
                .map(it -> it.role() == TeamRole.DIRECTOR && it.person().equals(initiative.standIn())
                        ? text("readers.through.acting")
                        : text("readers.through.team", text("Role." + it.role())));
    }

    private Stream<String> seats(Initiative initiative) {
        return initiativeAccess.seatsIn(initiative, currentUser.person()).stream()
                .map(it -> it.bodyName() + ": " + text("Position." + it.position()));
    }

    private Stream<Reason> groups() {
        return projectAccess.myGroups().stream().map(it -> reason(it.initiative(), "group", it.theme()));
    }

    /** The members of a council all see the same projects. */
    private record WithIds(Set<UUID> ids) {}

    private Stream<Reason> ofProjects(Set<UUID> ids, String kind) {
        return ids.isEmpty()
                ? Stream.empty()
                : RequestCache.read(new WithIds(ids), () -> projects.all(ids)).stream()
                        .map(it -> reason(it.initiative(), kind, it.name()));
    }

    private Stream<Reason> tasks(Set<UUID> initiatives) {
        return myTasks.openIn(initiatives).stream()
                .flatMap(task -> Stream.ofNullable(task.initiative()).map(it -> reason(it.id(), "task", task.name())));
    }

    private static Set<UUID> having(Map<UUID, Sight> sights, Sight... wanted) {
        return sights.entrySet().stream()
                .filter(it -> List.of(wanted).contains(it.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Reason reason(UUID initiative, String kind, Object... names) {
        return new Reason(initiative, text("readers.through." + kind, names), text("readers.covers." + kind));
    }

    private String text(String key, Object... values) {
        return messages.getMessage(key, values, LocaleContextHolder.getLocale());
    }
}
