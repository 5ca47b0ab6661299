package org.hito.council.session;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.SearchScope;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.Position;
import org.hito.council.round.RoundList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Decides who may see, convene and run a session. It is visible to its body, its secretary, the secretaries of the
 * initiatives that the body decides on, and auditors; anyone else gets "not found". The chair and the secretary run it. An
 * initiative's team also sees and runs the sessions of its advisory council.
 */
@Component
public class SessionAccess {

    private final SessionTable table;
    private final Bodies bodies;
    private final RoundList rounds;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CurrentUser currentUser;
    private final AsOfReader asOfReader;
    private final ServedBodies served;
    private final Team team;

    SessionAccess(
            SessionTable table,
            Bodies bodies,
            RoundList rounds,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CurrentUser currentUser,
            AsOfReader asOfReader,
            ServedBodies served,
            Team team) {
        this.table = table;
        this.bodies = bodies;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.currentUser = currentUser;
        this.asOfReader = asOfReader;
        this.served = served;
        this.team = team;
    }

    /** Returns the session if the current user may see it. */
    public Session visible(UUID id) {
        return asOfReader.readExisting("council_session", id, () -> requireVisible(table.get(id)));
    }

    public boolean sees(UUID id) {
        return table.find(id).filter(this::sees).isPresent();
    }

    /** Locks and returns the session if the current user may see it. */
    public Session lock(UUID id) {
        return requireVisible(table.lock(id));
    }

    public SessionContext context(Session session) {
        return new SessionContext(session, roles(session));
    }

    public SessionContext lockContext(UUID id) {
        return context(lock(id));
    }

    /** Loads the current user's roles in the session. */
    public SessionRoles roles(Session session) {
        UUID person = currentUser.person();
        boolean regularChair = chairs(session.body());
        boolean regularSecretary = session.secretary().equals(person) && takesMinutes(people.current(), session);
        Officers serving = session.started() == null ? Officers.NONE : session.officers();
        boolean keeps = serving.current(Office.SECRETARY).map(person::equals).orElse(regularSecretary)
                || isAdvisedBy(session.body());
        boolean chairs = serving.current(Office.CHAIR).map(person::equals).orElse(regularChair);
        boolean runs = (keeps || chairs) && session.status().upcomingOrRunning();
        return new SessionRoles(
                person,
                chairs,
                keeps,
                regularChair || regularSecretary || session.officers().include(person),
                runs
                        ? initiatives.statuses(session.agenda().stream()
                                .map(AgendaPoint::initiative)
                                .filter(Objects::nonNull)
                                .collect(Collectors.toSet()))
                        : Map.of(),
                runs
                        ? session.openPoint()
                                .map(AgendaPoint::round)
                                .map(rounds::get)
                                .orElse(null)
                        : null);
    }

    public boolean chairs(UUID body) {
        return bodies.seatsOf(currentUser.person()).stream()
                .anyMatch(it -> it.body().equals(body) && it.position().equals(Position.CHAIR.name()));
    }

    /** Whether the person is the body's chair or the chair's substitute. */
    public boolean presides(UUID body, UUID person) {
        return bodies.seats(body).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .anyMatch(it -> it.heldBy(person) || it.hasSubstitute(person));
    }

    /** The initiative's team convenes an advisory council. Other bodies are convened by their chair or a secretary. */
    public boolean convenes(Body body) {
        return !body.retired()
                && ((!body.advisory() && chairs(body.id())) || served.mayConvene(people.current(), body.id()));
    }

    /** The permission to convene the body and to manage its saved agendas. */
    public Permission convenePermission(Body body) {
        String problem = body.advisory() ? "problem.not-convening-advisers" : "problem.not-convening";
        return Permission.granted().unless(!convenes(body), () -> new NotAllowed(problem));
    }

    /**
     * Who can be the secretary of a session: the secretaries of the initiatives that the body decides on or, if there are
     * none, any secretary.
     */
    public List<PersonView> secretaries(UUID body) {
        List<PersonView> all = people.withRole(Role.SECRETARY);
        List<PersonView> own = all.stream().filter(it -> serves(it, body)).toList();
        return own.isEmpty() ? all : own;
    }

    /** Who can take the minutes of a session. For an advisory council this is anyone on the team, the secretary first. */
    public List<PersonView> minuteTakers(Body body) {
        if (!body.advisory()) {
            return secretaries(body.id());
        }
        return people.all(Set.copyOf(advisedTeam(body))).values().stream()
                .filter(PersonView::enabled)
                .sorted(Comparator.comparing((PersonView it) -> !it.has(Role.SECRETARY))
                        .thenComparing(PersonView::displayName))
                .toList();
    }

    /** Whether the person is one of {@link #secretaries}. That list is loaded only for users with the secretary role. */
    public boolean canActAsSecretary(UUID person, UUID body) {
        return people.withRole(Role.SECRETARY).stream().anyMatch(it -> it.id().equals(person))
                && secretaries(body).stream().anyMatch(it -> it.id().equals(person));
    }

    /** The bodies whose sessions and minutes the person reads without holding a seat. */
    public Set<UUID> servedBy(PersonView person) {
        return served.of(person);
    }

    /** The secretaries of the initiatives that the body decides on, or the team that it advises. */
    public Stream<UUID> ownSecretaries(UUID id) {
        Body body = bodies.get(id);
        return body.advisory() ? advisedTeam(body).stream() : table.secretariesOf(id).stream();
    }

    /** Whether a person without a seat can be the secretary. */
    public boolean takesMinutes(PersonView person, Session session) {
        boolean able = person.has(Role.SECRETARY)
                || advisedTeam(bodies.get(session.body())).contains(person.id());
        boolean left = person.id().equals(session.secretary()) && hasSecretaryLeft(session.id());
        return able && (!left || serves(person, session.body()));
    }

    /** The named secretary and the convener, as long as they work for the body. */
    public Set<UUID> organisers(Session session) {
        Set<UUID> organisers = new HashSet<>();
        if (!hasSecretaryLeft(session.id())) {
            organisers.add(session.secretary());
        }
        people.find(session.convenedBy())
                .filter(it -> serves(it, session.body()))
                .ifPresent(it -> organisers.add(it.id()));
        return organisers;
    }

    /** Whether the secretary who was named when the session was convened left the team, or lost the role, before it began. */
    public boolean hasSecretaryLeft(UUID session) {
        return table.hasSecretaryLeft(session);
    }

    /** Empty unless the body is an advisory council. */
    private List<UUID> advisedTeam(Body body) {
        UUID initiative = body.initiative();
        return !body.advisory() || initiative == null
                ? List.of()
                : team.of(initiative).stream()
                        .map(Team.Member::person)
                        .distinct()
                        .toList();
    }

    private boolean serves(PersonView person, UUID body) {
        return served.of(person).contains(body);
    }

    private boolean isAdvisedBy(UUID body) {
        return bodies.get(body).advisory() && serves(people.current(), body);
    }

    private Session requireVisible(Session session) {
        if (!sees(session)) {
            throw new NotFound("problem.session-not-found");
        }
        return session;
    }

    private boolean sees(Session session) {
        PersonView person = people.current();
        UUID id = person.id();
        return person.has(Role.AUDITOR)
                || session.seatFor(id).isPresent()
                || (session.started() != null && session.officers().include(id))
                || access.bodiesOf(id).contains(session.body())
                || serves(person, session.body())
                || (session.secretary().equals(id) && !hasSecretaryLeft(session.id()));
    }

    /** The SQL condition that the user sees the session {@code it}. */
    public String searchCondition(SearchScope scope) {
        PersonView person = people.current();
        Set<UUID> kept = served.of(person);
        scope.bind(it -> it.param("keptBodies", kept.toArray(UUID[]::new)));
        return """
                (it.secretary = :person AND it.secretary_left IS NOT TRUE) OR it.body = ANY (:bodies) OR it.body = ANY (:keptBodies)
                OR it.id = ANY (ARRAY(SELECT session FROM council_session_seat WHERE holder = :person OR substitute = :person))
                """;
    }
}
