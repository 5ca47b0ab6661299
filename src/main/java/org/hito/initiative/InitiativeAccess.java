package org.hito.initiative;

import java.time.LocalDate;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.platform.AsOfTime;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Decides who may see an initiative, and how much of it. A user who may see nothing gets {@link NotFound}, as for an unknown
 * id.
 */
@Component
public class InitiativeAccess {

    /** How much of an initiative a user may see. */
    public enum Sight {
        /** Everything, for auditors. */
        AUDIT,
        /** Everything, including drafts, for its director, professional and secretary. */
        TEAM,
        /** The registration data, submitted dossiers and rounds, but no drafts, for members of the deciding body. */
        BODY,
        /** The registration data and submitted dossiers, but no rounds or history, for its advisory council. */
        ADVISER,
        /** Only its name, for administrators. */
        NAME,
        NONE;

        /** Whether only submitted work is visible. */
        public boolean submittedOnly() {
            return this == BODY || this == ADVISER;
        }
    }

    private static final Set<Sight> MORE_THAN_NAME = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY, Sight.ADVISER);

    private static final String NOT_ANNULLED = "i.exclusion IS DISTINCT FROM 'ANNULLED'";

    /** The condition that the current user may read more than the name of {@code initiative i}. {@link #bind} sets its parameters. */
    public static final String READABLE = seen("OFFSET 0");

    /** The condition for lists and totals: {@link #READABLE}, and not annulled. */
    public static final String SEEN = "(" + READABLE + " AND " + NOT_ANNULLED + ")";

    /** The ids of all initiatives for which {@link #SEEN} holds. */
    public static final String ALL_SEEN = "SELECT i.id FROM initiative i WHERE " + seen("") + " AND " + NOT_ANNULLED;

    /**
     * The condition that {@link #SEEN} holds for any initiative. It is evaluated once, so that no rows are scanned for a
     * user who sees none.
     */
    public static final String SEES_ANY =
            "(:audit OR cardinality(:bodies) > 0 OR cardinality(:teams) > 0 OR :manyTeams)";

    /** The condition that the current user sees the work in progress of {@code initiative i}, as its team and auditors do. */
    public static final String WORK_SEEN = """
            (:audit OR i.id = ANY (:teams) OR :manyTeams
              AND EXISTS (SELECT 1 FROM hito_past.team_today t WHERE t.initiative = i.id AND t.person = :person OFFSET 0))
            """;

    private final Initiatives initiatives;
    private final Team team;
    private final People people;
    private final SingletonSupplier<List<SeatsOfPerson>> seats;
    private final DateFormatter dateFormatter;
    private final AsOfReader asOfReader;

    InitiativeAccess(
            Initiatives initiatives,
            Team team,
            People people,
            ObjectProvider<SeatsOfPerson> seats,
            DateFormatter dateFormatter,
            AsOfReader asOfReader) {
        this.asOfReader = asOfReader;
        this.initiatives = initiatives;
        this.team = team;
        this.people = people;
        this.seats = SingletonSupplier.of(() -> seats.stream().toList());
        this.dateFormatter = dateFormatter;
    }

    /**
     * A user's teams are passed as an array if they are few, and found by a subquery otherwise.
     *
     * @param apart stops PostgreSQL from reading them all in advance, for a list that ends early
     */
    private static String seen(String apart) {
        return """
                (:audit OR i.body = ANY (:bodies) OR i.advisory_body = ANY (:bodies) OR i.id = ANY (:teams) OR :manyTeams
                  AND EXISTS (SELECT 1 FROM hito_past.team_today t WHERE t.initiative = i.id AND t.person = :person %s))
                """.formatted(apart);
    }

    public StatementSpec bind(StatementSpec statement) {
        PersonView person = people.current();
        Optional<List<Team.Member>> few = team.membershipsIfFew(person.id());
        return statement
                .param(
                        "teams",
                        few.stream()
                                .flatMap(List::stream)
                                .map(Team.Member::initiative)
                                .toArray(UUID[]::new))
                .param("manyTeams", few.isEmpty())
                .param("audit", person.has(Role.AUDITOR))
                .param("bodies", bodiesOf(person.id()).toArray(UUID[]::new))
                .param("person", person.id());
    }

    /** Like {@link #bind}, but seats do not count: only the team and auditors pass the conditions. */
    public StatementSpec bindWithoutSeats(StatementSpec statement) {
        return bind(statement).param("bodies", new UUID[0]);
    }

    /** Returns the initiative if the current user sees more than its name. */
    public Initiative visible(UUID id) {
        return asOfReader.readExisting("initiative", "id", id, () -> seen(id));
    }

    /** The initiative, if the current user sees at least its name. */
    public Initiative requireNameAccess(UUID id) {
        Initiative initiative = initiatives.get(id);
        if (sight(initiative) == Sight.NONE) {
            throw new NotFound("problem.initiative-not-found");
        }
        return initiative;
    }

    private Initiative seen(UUID id) {
        Initiative initiative = initiatives.get(id);
        if (!seesMoreThanName(initiative)) {
            throw new NotFound("problem.initiative-not-found");
        }
        return initiative;
    }

    public boolean seesMoreThanName(Initiative initiative) {
        return MORE_THAN_NAME.contains(sight(initiative));
    }

    /**
     * Returns the initiative if the current user may see drafts and work in progress, as its team and auditors do. Its
     * council gets 403.
     */
    public Initiative requireWorkAccess(UUID id) {
        Initiative initiative = visible(id);
        if (sight(initiative).submittedOnly()) {
            throw new NotAllowed("problem.work-not-visible");
        }
        return initiative;
    }

    /** Granted if the current user has this team role in the initiative. */
    public Permission permission(Initiative initiative, TeamRole role) {
        UUID person = people.current().id();
        boolean has =
                team.of(initiative.id()).stream().anyMatch(it -> it.person().equals(person) && it.role() == role);
        return Permission.granted().unless(!has, () -> missingRoleError(initiative.id(), role));
    }

    /** The error for a user without this team role. A director who has an acting director is shown who that is and until when. */
    public NotAllowed missingRoleError(UUID id, TeamRole role) {
        Initiative initiative = initiatives.get(id);
        UUID standIn = initiative.standIn();
        LocalDate until = initiative.standInUntil();
        boolean away = role == TeamRole.DIRECTOR
                && initiative.director().equals(people.current().id());
        return away && standIn != null && until != null
                ? new NotAllowed(
                        "problem.not-your-part.meanwhile",
                        people.find(standIn).map(PersonView::displayName).orElse(""),
                        dateFormatter.day(until))
                : new NotAllowed("problem.not-your-part." + role);
    }

    /** Uses today's access, even with an as-of date: a former adviser or council member cannot see the initiative's past. */
    public Sight sight(Initiative initiative) {
        return AsOfTime.read() == null
                ? sightNow(initiative)
                : asOfReader.now(() -> sightNow(initiatives.get(initiative.id())));
    }

    private Sight sightNow(Initiative initiative) {
        PersonView person = people.current();
        return sight(initiative, person, () -> team.has(initiative.id(), person.id()));
    }

    /** The same for several initiatives, by id. */
    public Map<UUID, Sight> sights(Collection<Initiative> several) {
        return AsOfTime.read() == null
                ? sightsNow(several)
                : asOfReader.now(() -> sightsNow(
                        initiatives.all(several.stream().map(Initiative::id).toList())));
    }

    private Map<UUID, Sight> sightsNow(Collection<Initiative> several) {
        PersonView person = people.current();
        Set<UUID> own = team
                .membershipsOf(person.id(), several.stream().map(Initiative::id).toList())
                .stream()
                .map(Team.Member::initiative)
                .collect(Collectors.toUnmodifiableSet());
        return several.stream()
                .collect(Collectors.toMap(Initiative::id, it -> sight(it, person, () -> own.contains(it.id()))));
    }

    private Sight sight(Initiative initiative, PersonView person, BooleanSupplier inTeam) {
        if (person.has(Role.AUDITOR)) {
            return Sight.AUDIT;
        }
        if (inTeam.getAsBoolean()) {
            return Sight.TEAM;
        }
        if (initiative.body() != null && bodiesOf(person.id()).contains(initiative.body())) {
            return Sight.BODY;
        }
        if (initiative.advisoryBody() != null && bodiesOf(person.id()).contains(initiative.advisoryBody())) {
            return Sight.ADVISER;
        }
        return person.has(Role.ADMINISTRATOR) ? Sight.NAME : Sight.NONE;
    }

    /** Bodies in which the person has a seat today. */
    public Set<UUID> bodiesOf(UUID person) {
        return heldSeats(person).stream().map(SeatsOfPerson.HeldSeat::body).collect(Collectors.toUnmodifiableSet());
    }

    /** The person's seats on the initiative's deciding body and advisory council. */
    public List<SeatsOfPerson.HeldSeat> seatsIn(Initiative initiative, UUID person) {
        return heldSeats(person).stream()
                .filter(it -> it.body().equals(initiative.body()) || it.body().equals(initiative.advisoryBody()))
                .toList();
    }

    private List<SeatsOfPerson.HeldSeat> heldSeats(UUID person) {
        return seats.obtain().stream()
                .flatMap(it -> it.seatsOf(person).stream())
                .toList();
    }
}
