package org.hito.creation.direction;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Decides who may change an initiative's director or team, and loads the subject of those commands. A director is named by
 * the current director, the chair of the deciding council or an administrator.
 */
@Component
@LocksInitiative
public class DirectorChangeAccess implements SubjectLoader<DirectedInitiative> {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Bodies bodies;
    private final People people;
    private final Team team;

    DirectorChangeAccess(Initiatives initiatives, InitiativeAccess access, Bodies bodies, People people, Team team) {
        this.initiatives = initiatives;
        this.access = access;
        this.bodies = bodies;
        this.people = people;
        this.team = team;
    }

    @Override
    public DirectedInitiative find(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.form-needs-initiative");
        }
        return new DirectedInitiative(access.requireNameAccess(target.id("problem.initiative-not-found")));
    }

    @Override
    public String page(DirectedInitiative subject) {
        return "/initiatives/" + subject.initiative().id() + "/direction";
    }

    @Override
    public String title(DirectedInitiative subject) {
        return subject.initiative().name();
    }

    /** The initiative after a change. It is loaded without an access check, because the former director may no longer see it. */
    DirectedInitiative changed(Initiative before) {
        return new DirectedInitiative(initiatives.get(before.id()));
    }

    /** Sends a user who no longer sees the initiative to the list of initiatives. */
    Redirect redirect(DirectedInitiative changed, Redirect standard) {
        return access.sight(changed.initiative()) == Sight.NONE ? standard.to("/initiatives") : standard;
    }

    Permission permission(Initiative initiative) {
        return open(initiative)
                .unless(!mayNameDirector(initiative), () -> new NotAllowed("problem.not-naming-directors"));
    }

    /** Permission to end an acting director's term early; the acting director has it too. */
    Permission permissionToEnd(Initiative initiative) {
        UUID standIn = initiative.standIn();
        return open(initiative)
                .unless(standIn == null, () -> new StateConflict("problem.nobody-stands-in"))
                .unless(
                        !mayNameDirector(initiative) && !people.current().id().equals(standIn),
                        () -> new NotAllowed("problem.not-naming-directors"));
    }

    private static Permission open(Initiative initiative) {
        return Permission.granted()
                .unless(
                        initiative.status() == InitiativeStatus.CLOSED,
                        () -> new StateConflict("problem.initiative-is.CLOSED"));
    }

    /** Whether the person is the director and has not left the team. An acting director is not. */
    boolean directs(Initiative initiative, UUID person) {
        return person.equals(initiative.director())
                && team.of(initiative.id()).stream()
                        .anyMatch(it -> it.person().equals(person)
                                && it.role().accountRole().equals(Optional.of(Role.DIRECTOR)));
    }

    /** The director, an acting director and administrators may change the team. */
    Permission permissionToChangeTeam(Initiative initiative) {
        return Permission.granted()
                .unless(
                        !leads(initiative) && !people.current().has(Role.ADMINISTRATOR),
                        () -> new NotAllowed("problem.not-changing-team"));
    }

    /** Whether the current user is the director or the acting director. */
    boolean leads(Initiative initiative) {
        UUID person = people.current().id();
        return directs(initiative, person) || person.equals(initiative.standIn());
    }

    private boolean mayNameDirector(Initiative initiative) {
        PersonView person = people.current();
        return directs(initiative, person.id())
                || person.has(Role.ADMINISTRATOR)
                || (initiative.body() != null && bodies.chairedBy(person.id()).contains(initiative.body()));
    }
}
