package org.hito.council.minutes.writtenvote;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the finished written votes that have no minutes yet, and who could be the secretary for those minutes. */
@Component
public class WrittenVotes {

    private static final int MOST = 20;

    private final JdbcClient jdbc;
    private final RoundList rounds;
    private final Bodies bodies;
    private final Team team;
    private final People people;

    WrittenVotes(JdbcClient jdbc, RoundList rounds, Bodies bodies, Team team, People people) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.bodies = bodies;
        this.team = team;
        this.people = people;
    }

    /** Returns the votes for which the current user can have minutes generated, newest first. */
    public List<Round> waiting() {
        UUID person = people.current().id();
        Set<UUID> chaired = bodies.chairedBy(person);
        if (chaired.isEmpty() && !team.rolesOf(person).contains(TeamRole.SECRETARY)) {
            return List.of();
        }
        return rounds.all(jdbc.sql("""
                        SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item
                        WHERE r.status = 'CLOSED' AND NOT r.in_session AND (i.body = ANY (:chaired) OR EXISTS (
                            SELECT 1 FROM hito_past.team_today t
                            WHERE t.initiative = i.initiative AND t.person = :person AND t.role = 'SECRETARY'))
                          AND NOT EXISTS (SELECT 1 FROM council_minutes m WHERE m.round = r.id)
                        ORDER BY r.closed_at DESC, r.id DESC LIMIT :most
                        """)
                .param("chaired", chaired.toArray(UUID[]::new))
                .param("person", person)
                .param("most", MOST)
                .query(UUID.class)
                .list());
    }

    boolean hasMinutes(UUID round) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_minutes WHERE round = ?)")
                .param(round)
                .query(Boolean.class)
                .single();
    }

    /** Whether the person is the secretary of the initiative that was voted on. */
    boolean servesAsSecretary(Round round, UUID person) {
        return ofInitiative(round).anyMatch(person::equals);
    }

    /**
     * Returns whom the current user may name as secretary. The chair is offered the initiative's secretary, then other
     * secretaries, then members; anyone else only themselves. Nobody signs in two roles.
     */
    public List<PersonView> secretaries(Round round) {
        PersonView acting = people.current();
        if (!bodies.chairedBy(acting.id()).contains(round.item().body())) {
            return List.of(acting);
        }
        Set<UUID> ids = new LinkedHashSet<>(ofInitiative(round).toList());
        people.withRole(Role.SECRETARY).forEach(it -> ids.add(it.id()));
        bodies.seats(round.item().body()).stream()
                .map(Seat::holder)
                .filter(Objects::nonNull)
                .forEach(ids::add);
        ids.remove(acting.id());
        var known = people.all(ids);
        return ids.stream()
                .flatMap(it -> Stream.ofNullable(known.get(it)))
                .filter(PersonView::enabled)
                .toList();
    }

    private Stream<UUID> ofInitiative(Round round) {
        UUID initiative = round.item().initiative();
        return initiative == null
                ? Stream.empty()
                : team.of(initiative).stream()
                        .filter(it -> it.role() == TeamRole.SECRETARY)
                        .map(Team.Member::person);
    }
}
