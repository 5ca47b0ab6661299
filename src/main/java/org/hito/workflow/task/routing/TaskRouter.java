package org.hito.workflow.task.routing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskRow.Routing;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.ReviewerRemovals;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.validation.FormRole;
import org.hito.workflow.validation.RequestModel;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Determines who may do a task: turns the roles, groups and people that a BPMN model names into audience keys such as
 * {@code director@<initiative>}.
 */
@Component
public class TaskRouter {

    static final String SEAT = "seat";

    /** The holder of a task that nobody may do yet. */
    private static final UUID NOBODY = new UUID(0, 0);

    /** The roles whose holders the director chooses. */
    private static final Set<String> TEAM_ROLES =
            TeamRole.STAFF.stream().map(TeamRole::modelName).collect(Collectors.toUnmodifiableSet());

    public record Route(Routing routing, List<String> audience) {}

    private final Map<String, TaskScopes> modules = new HashMap<>();
    private final TaskScopes taskScopes;
    private final Assignees assignees;
    private final AudienceMembers members;
    private final Initiatives initiatives;
    private final People people;
    private final Team team;
    private final TaskAssignments assignments;
    private final FormEntries entries;
    private final FormRoles roles;
    private final Reviews reviews;
    private final ReviewerRemovals removals;

    TaskRouter(
            List<TaskScopes> scopes,
            Assignees assignees,
            AudienceMembers members,
            Initiatives initiatives,
            People people,
            Team team,
            TaskAssignments assignments,
            FormEntries entries,
            FormRoles roles,
            Reviews reviews,
            ReviewerRemovals removals) {
        scopes.forEach(it -> it.processes().forEach(process -> modules.put(process, it)));
        this.taskScopes = new CustomProcessTaskScopes(scopes);
        this.assignees = assignees;
        this.members = members;
        this.initiatives = initiatives;
        this.people = people;
        this.team = team;
        this.assignments = assignments;
        this.entries = entries;
        this.roles = roles;
        this.reviews = reviews;
        this.removals = removals;
    }

    public TaskScopes module(String process) {
        return modules.getOrDefault(process, taskScopes);
    }

    /** A chamber's own process that another one calls works on the caller's record, with its roles and its dossier. */
    public static ExecutionEntity owner(ExecutionEntity execution) {
        ExecutionEntity caller =
                TaskAssignment.isOwn(execution.getProcessDefinition().getKey())
                        ? execution.getProcessInstance().getSuperExecution()
                        : null;
        return caller == null ? execution : owner(caller);
    }

    public TaskScope scope(TaskRow task) {
        return module(task.partOf()).scope(task.partOf(), task.businessKey());
    }

    /** Those who may not do a step: the writers of a request, and whoever last did a step that must be done by different people. */
    public Set<UUID> excluded(String definition, String element, String form, String businessKey, TaskScope scope) {
        return excluded(definition, element, form, businessKey, scope, null);
    }

    Set<UUID> excluded(
            String definition,
            String element,
            String form,
            String businessKey,
            TaskScope scope,
            ReviewerRemovals.@Nullable Removal pending) {
        Set<UUID> excluded = new HashSet<>();
        UUID requester = scope.requester();
        TaskAssignment assignment = assignments.of(definition, element, form);
        if (requester != null && !assignment.isForRequester()) {
            // A step with the requester's form is a correction, which its holder may make again.
            FormRole role = roles.inDefinition(definition, form);
            if (role.review()) {
                excluded.addAll(reviews.history(businessKey).excludedFromApproving(form));

            } else {
                excluded.addAll(
                        role.ofRequester()
                                ? Set.of(requester)
                                : reviews.history(businessKey).writers());
            }
            UUID initiative = Objects.requireNonNull(scope.initiative());
            Initiative owner = initiatives.get(initiative);
            if (!assignment.includesDirector()) {
                removals.removers(initiative, businessKey, assignment.groups(), pending).stream()
                        .flatMap(it -> Stream.of(it, owner.director()))
                        .filter(it -> !holdsWithout(TEAM_ROLES, it, assignment, scope))
                        .forEach(excluded::add);
            }
            // An acting director acts in the name of the director, who also chose them.

            if (excluded.contains(owner.director())
                    && !excluded.contains(owner.directing())
                    && !holdsWithout(Set.of(TeamRole.DIRECTOR.modelName()), owner.directing(), assignment, scope)) {
                excluded.add(owner.directing());
            }
        }
        assignments
                .differentFrom(definition, element, form)
                .forEach((other, otherForm) -> excluded.addAll(entries.lastAuthors(businessKey, other, otherForm)));
        return excluded;
    }

    /** Whether the model gives the person a step by name, or through a role or group other than these. */
    private boolean holdsWithout(Set<String> ignored, UUID person, TaskAssignment assignment, TaskScope scope) {
        List<String> groups =
                assignment.groups().stream().filter(it -> !ignored.contains(it)).toList();
        return holders(assignment.person().isEmpty() ? keys(groups, scope) : drawn(assignment, scope))
                .contains(person);
    }

    /** Empty if the person's account is closed. */
    Optional<Route> toPerson(UUID person) {
        List<String> keys = named(Stream.of(person)).toList();
        return holders(keys).isEmpty() ? Optional.empty() : Optional.of(new Route(Routing.CUSTOM, keys));
    }

    /** @param excluded see {@link #excluded} */
    public Route route(
            String process,
            String businessKey,
            String element,
            @Nullable UUID seat,
            TaskAssignment assignment,
            TaskScope scope,
            Set<UUID> excluded) {
        List<String> instead = module(process).audienceOverride(process, businessKey, element);
        if (!instead.isEmpty()) {
            return new Route(Routing.STANDARD, instead);
        }
        if (scope.requester() != null || !excluded.isEmpty()) {
            return without(excluded, assignment, scope);
        }
        boolean standard =
                assignment.includesDirector() && scope.holders().keySet().containsAll(assignment.groups());
        if (!standard && TaskAssignment.isExtensible(process)) {
            List<String> keys = drawn(assignment, scope);
            return holders(keys).isEmpty() ? fallback(scope) : new Route(Routing.CUSTOM, keys);
        }
        List<String> keys = new ArrayList<>();
        for (String role : assignment.groups()) {
            if (seat != null && role.equals(SEAT)) {
                List<UUID> sitting = scope.sitting().get(seat);
                if (sitting == null) {
                    keys.add(Audience.key(SEAT, seat));
                } else {
                    sitting.forEach(it -> keys.add(Audience.key(Audience.OWNER, it)));
                }
            } else if (seat != null && role.equals("adviser")) {
                module(process)
                        .inPerson(process, businessKey, seat)
                        .ifPresent(it -> keys.add(Audience.key(Audience.PERSON, it)));
            } else if (scope.holders().containsKey(role)) {
                keys.add(Audience.key(role, scope.holders().get(role)));
            }
        }
        // The director never answers for a seat.
        return keys.isEmpty() && seat == null ? fallback(scope) : new Route(Routing.STANDARD, keys);
    }

    private List<String> drawn(TaskAssignment assignment, TaskScope scope) {
        return assignment.person().isEmpty()
                ? keys(assignment.groups(), scope)
                : named(assignees.person(assignment.person()).stream()).toList();
    }

    /**
     * Names the holders one by one, so that some can be left out. A step that nobody else holds goes to the director, the chair or the
     * rest of the team, in this order. If all of them are excluded, it waits.
     */
    private Route without(Set<UUID> excluded, TaskAssignment assignment, TaskScope scope) {
        List<String> drawn = others(drawn(assignment, scope), excluded);
        if (!drawn.isEmpty()) {
            return new Route(Routing.CUSTOM, drawn);
        }
        List<String> director = others(fallback(scope).audience(), excluded);
        if (!director.isEmpty()) {
            return new Route(Routing.FALLBACK, director);
        }
        return new Route(
                Routing.CUSTOM,
                Stream.of(List.of("chair"), List.of("professional", "secretary"))
                        .map(names -> others(keys(names, scope), excluded))
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElseGet(() -> named(Stream.of(NOBODY)).toList()));
    }

    private List<String> others(List<String> keys, Set<UUID> excluded) {
        return named(holders(keys).stream().filter(it -> !excluded.contains(it)))
                .toList();
    }

    /** Unknown names are left out. A group is expanded to its members, so that reading a task list needs no further query. */
    public List<String> keys(List<String> rolesAndGroups, TaskScope scope) {
        return rolesAndGroups.stream().flatMap(it -> keys(it, scope)).distinct().toList();
    }

    private Stream<String> keys(String name, TaskScope scope) {
        if (name.equals(RequestModel.REQUESTER)) {
            // Outside requests, the name can still be the key of a group that an earlier version allowed.
            UUID requester = scope.requester();
            return named(
                    requester == null
                            ? assignees.members(name).stream()
                            : Stream.of(requester)
                                    .filter(it -> team.has(Objects.requireNonNull(scope.initiative()), it)));
        }
        if (!TaskAssignment.ROLES.contains(name)) {
            return named(assignees.members(name).stream());
        }
        UUID holder = scope.holders().get(name);
        if (holder == null && name.equals("chair") && scope.initiative() != null) {
            holder = initiatives.get(scope.initiative()).body();
        }
        return Stream.ofNullable(holder).map(it -> Audience.key(name, it));
    }

    private static Stream<String> named(Stream<UUID> people) {
        return people.map(it -> Audience.key(Audience.NAMED, it));
    }

    /** The people in an audience who can sign in. */
    public Set<UUID> holders(Collection<String> keys) {
        return people.all(members.of(keys)).values().stream()
                .filter(PersonView::enabled)
                .map(PersonView::id)
                .collect(Collectors.toSet());
    }

    public static Route fallback(TaskScope scope) {
        UUID initiative = Objects.requireNonNull(scope.initiative(), "Nobody holds the role, and there is no director");
        return new Route(Routing.FALLBACK, List.of(Audience.key(TeamRole.DIRECTOR.modelName(), initiative)));
    }
}
