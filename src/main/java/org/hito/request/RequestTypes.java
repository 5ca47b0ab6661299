package org.hito.request;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormDefinition;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.AsOfTime;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.assignment.TaskGroups;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StartableProcess;
import org.hito.workflow.engine.StartableProcesses;
import org.hito.workflow.task.command.StartForms;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.validation.BlockedRequestTypes;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lists the kinds of request that the current user may start. Each is a chamber-defined process in the active release of the
 * models.
 */
@Component
public class RequestTypes {

    /**
     * A process that the user may start.
     *
     * @param type the id of the process
     * @param initiatives those in which the user may start it
     * @param schema of the start form
     * @param data the initial values of the start form
     */
    public record RequestType(
            String type,
            String name,
            String description,
            List<UUID> initiatives,
            @Schema(implementation = FormDefinition.class) ObjectNode schema,
            ObjectNode data) {}

    private final StartableProcesses processes;
    private final Models models;
    private final Team team;
    private final TaskGroups groups;
    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final StartForms forms;
    private final BlockedRequestTypes blocked;

    RequestTypes(
            StartableProcesses processes,
            Models models,
            Team team,
            TaskGroups groups,
            InitiativeAccess access,
            Initiatives initiatives,
            CurrentUser currentUser,
            StartForms forms,
            BlockedRequestTypes blocked) {
        this.processes = processes;
        this.models = models;
        this.team = team;
        this.groups = groups;
        this.access = access;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.forms = forms;
        this.blocked = blocked;
    }

    /** Sorted by name. */
    public List<RequestType> mine() {
        return startable(team.membershipsOf(currentUser.person()));
    }

    public List<RequestType> mineIn(UUID initiative) {
        return AsOfTime.read() == null ? startable(memberships(initiative)) : List.of();
    }

    /** The names of the types that the user could start here, if they did not need a correction. */
    public List<String> blockedIn(UUID initiative) {
        return processes.active().stream()
                .filter(it -> AsOfTime.read() == null && isBlocked(it))
                .filter(it -> memberships(initiative).stream().anyMatch(member -> starts(member, it)))
                .map(this::name)
                .sorted()
                .toList();
    }

    private boolean isBlocked(StartableProcess process) {
        return blocked.blockedTypes().contains(process.key());
    }

    /** Throws unless the current user may start this process in this initiative now. */
    public StartableProcess require(String type, UUID initiative) {
        Initiative visible = access.visible(initiative);
        StartableProcess process = processes.active().stream()
                .filter(it -> it.key().equals(type))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.request-type-not-found"));
        Permission.granted()
                .unless(
                        memberships(initiative).stream().noneMatch(it -> starts(it, process)),
                        () -> new NotAllowed("problem.request-starters"))
                .and(visible.status().workPermission())
                .unless(isBlocked(process), () -> new StateConflict("problem.request-type-blocked", name(process)))
                .require();
        return process;
    }

    /** In the user's language. */
    public String name(StartableProcess process) {
        return models.labelIn(process.definition(), process.key(), LocaleContextHolder.getLocale());
    }

    private List<Team.Member> memberships(UUID initiative) {
        return team.membershipsOf(currentUser.person(), List.of(initiative));
    }

    private List<RequestType> startable(List<Team.Member> memberships) {
        Set<UUID> atWork = initiatives
                .all(memberships.stream().map(Team.Member::initiative).toList())
                .stream()
                .filter(it -> it.status().workPermission().isGranted())
                .map(Initiative::id)
                .collect(Collectors.toSet());
        return processes.active().stream()
                .filter(it -> !isBlocked(it))
                .flatMap(process -> type(
                        process,
                        memberships.stream()
                                .filter(it -> atWork.contains(it.initiative()) && starts(it, process))
                                .map(Team.Member::initiative)
                                .distinct()
                                .sorted()
                                .toList()))
                .sorted(Comparator.comparing(RequestType::name))
                .toList();
    }

    private Stream<RequestType> type(StartableProcess process, List<UUID> allowed) {
        if (allowed.isEmpty()) {
            return Stream.empty();
        }
        TaskForms.PreparedForm form = forms.blank(process, allowed.get(0));
        String description = models.documentation(process.definition(), process.key(), LocaleContextHolder.getLocale());
        return Stream.of(new RequestType(
                process.key(),
                name(process),
                description,
                allowed,
                form.schema().json(),
                form.readable()));
    }

    private boolean starts(Team.Member member, StartableProcess process) {
        return process.starters().stream()
                .anyMatch(starter -> starter.equals(member.role().modelName())
                        || groups.find(starter)
                                .filter(it -> it.members().contains(member.person()))
                                .isPresent());
    }
}
