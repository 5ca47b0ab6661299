package org.hito.initiative;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Decides who may write the records that an initiative's team enters outside workflow tasks. Anyone who sees the
 * initiative can read them, unless they are confidential. While the initiative is active, its director and professional
 * (a staff role) may write them; the secretary does only clerical work, such as recording expenses, receipts and
 * payments.
 */
@Component
public class TeamAccess {

    private static final String NOT_OF_TEAM = "problem.team-records-it";

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Team team;
    private final People people;

    TeamAccess(Initiatives initiatives, InitiativeAccess access, Team team, People people) {
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.people = people;
    }

    public boolean mayRecord(Initiative initiative) {
        return permission(initiative.id(), initiative::status).isGranted();
    }

    /** The permission to record something in an initiative. The caller checks that the user can see it. */
    public Permission permission(UUID initiative) {
        return permission(initiative, () -> initiatives.status(initiative));
    }

    private Permission permission(UUID initiative, Supplier<InitiativeStatus> status) {
        return isManager(initiative)
                ? status.get().workPermission()
                : Permission.granted().unless(true, () -> new NotAllowed(NOT_OF_TEAM));
    }

    /** Whether the current user may record something in this initiative now. */
    public Permission permission(Initiative initiative) {
        return permission(initiative.id(), initiative::status);
    }

    /** Clerical work is open to the whole team, including the secretary, unless the initiative is on hold or closed. */
    public Permission memberPermission(UUID initiative) {
        return memberPermission(initiative, () -> initiatives.status(initiative));
    }

    public Permission memberPermission(Initiative initiative) {
        return memberPermission(initiative.id(), initiative::status);
    }

    private Permission memberPermission(UUID initiative, Supplier<InitiativeStatus> status) {
        return !memberships(initiative).isEmpty()
                ? status.get().workPermission()
                : Permission.granted().unless(true, () -> new NotAllowed("problem.team-members-only"));
    }

    private boolean isManager(UUID initiative) {
        return memberships(initiative).stream().anyMatch(it -> it.role() != TeamRole.SECRETARY);
    }

    private List<Team.Member> memberships(UUID initiative) {
        return team.membershipsOf(people.current().id(), List.of(initiative));
    }

    /** Throws unless the current user is the director or professional and the initiative is neither on hold nor closed. */
    public void requireRecorder(UUID id) {
        access.visible(id);
        permission(id).require();
    }

    /**
     * Treats a record as not found if the current user cannot see its initiative.
     *
     * @param problem the message key of the {@link NotFound}
     */
    public void requireVisible(UUID id, String problem) {
        if (!access.seesMoreThanName(initiatives.get(id))) {
            throw new NotFound(problem);
        }
    }

    /** Whether the current user may read the confidential records of an initiative, as a team member or an auditor. */
    public boolean readsConfidential(UUID initiative) {
        return people.current().has(Role.AUDITOR) || !memberships(initiative).isEmpty();
    }

    /** The same for a page that has already checked its initiative, without another query. */
    public boolean readsConfidential(Initiative initiative) {
        InitiativeAccess.Sight sight = access.sight(initiative);
        return sight == InitiativeAccess.Sight.AUDIT || sight == InitiativeAccess.Sight.TEAM;
    }

    /**
     * The initiatives in which the current user may record something, by name.
     *
     * @param only one of them, or null for all
     */
    public List<Initiative> recordable(@Nullable UUID only) {
        if (only != null) {
            requireRecorder(only);
            return List.of(initiatives.get(only));
        }
        Collection<UUID> ids = team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .distinct()
                .toList();
        List<Initiative> mine = initiatives.all(ids).stream()
                .filter(this::mayRecord)
                .sorted(Comparator.comparing(Initiative::name))
                .toList();
        if (mine.isEmpty()) {
            throw new NotAllowed(NOT_OF_TEAM);
        }
        return mine;
    }

    public static List<FormOption> options(Collection<Initiative> initiatives) {
        return initiatives.stream()
                .map(it -> new FormOption(it.id().toString(), it.name()))
                .toList();
    }
}
