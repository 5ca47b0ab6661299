package org.hito.organisation.enrolment;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/** Reads enrolments, for anyone who sees their initiative. Its director and professional propose firms. */
@Component
@LocksInitiative(EnrolmentTable.INITIATIVE)
public class Enrolments implements SubjectLoader<Enrolment> {

    private final EnrolmentTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Team team;
    private final People people;
    private final AsOfReader asOfReader;

    Enrolments(
            EnrolmentTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            Team team,
            People people,
            AsOfReader asOfReader) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.people = people;
        this.asOfReader = asOfReader;
    }

    /** The enrolments of an initiative that the current user sees, newest first. */
    public List<Enrolment> of(UUID initiative) {
        return table.of(access.visible(initiative).id());
    }

    public Enrolment visible(UUID id) {
        return asOfReader.readExisting("enrolment", id, () -> seen(table.get(id)));
    }

    private Enrolment seen(Enrolment enrolment) {
        if (!access.seesMoreThanName(initiatives.get(enrolment.initiative()))) {
            throw new NotFound("problem.enrolment-not-found");
        }
        return enrolment;
    }

    /** The firm's enrolments in initiatives that the current user sees. */
    public List<Enrolment> ofFirm(UUID organisation) {
        return table.ofFirm(organisation).stream()
                .filter(it -> access.seesMoreThanName(initiatives.get(it.initiative())))
                .toList();
    }

    /** The id of the primary initiative of a firm that is in two. Show its name only if the current user sees it. */
    public Optional<UUID> identity(UUID organisation) {
        return table.identity(organisation);
    }

    /** Loads an enrolment for a task, without an access check. The task list has checked the user. */
    public Enrolment ofTask(UUID id) {
        return table.get(id);
    }

    /** The firms' names by enrolment id. */
    public Map<UUID, String> firms(Collection<UUID> ids) {
        return table.all(ids).stream().collect(Collectors.toMap(Enrolment::id, Enrolment::firm));
    }

    /** This initiative and those in which the firm takes part. */
    public List<UUID> choices(Enrolment enrolment) {
        return java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(enrolment.initiative()),
                        table.others(enrolment.organisation(), enrolment.initiative()).stream())
                .toList();
    }

    /** The director and the professional propose and drop firms. */
    Permission permission(UUID initiative) {
        UUID person = people.current().id();
        boolean proposes = team.of(initiative).stream()
                .anyMatch(it -> it.person().equals(person) && it.role() != TeamRole.SECRETARY);
        return Permission.granted().unless(!proposes, () -> new NotAllowed("problem.enrolment-not-proposing"));
    }

    @Override
    public Enrolment find(Target target) {
        return visible(target.id("problem.enrolment-not-found"));
    }

    @Override
    public Enrolment lock(Target target) {
        return seen(table.lock(target.id("problem.enrolment-not-found")));
    }

    @Override
    public String title(Enrolment enrolment) {
        return enrolment.firm();
    }

    @Override
    public String page(Enrolment enrolment) {
        return "/initiatives/" + enrolment.initiative() + "/enrolments";
    }
}
