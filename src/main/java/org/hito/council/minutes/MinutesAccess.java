package org.hito.council.minutes;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.session.SessionAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.NotFound;
import org.hito.platform.past.Past;
import org.springframework.stereotype.Component;

/**
 * Minutes are read by the members of their body, whoever was at the session, secretaries of what it decides, those who sign them and
 * auditors; for anybody else they do not exist. They are the record of the body, whole for each of its members, those recused from a
 * point included; papers of an item stay closed.
 */
@Component
public class MinutesAccess {

    private final MinutesTable table;
    private final Bodies bodies;
    private final InitiativeAccess access;
    private final SessionAccess sessions;
    private final People people;
    private final Past past;

    MinutesAccess(
            MinutesTable table,
            Bodies bodies,
            InitiativeAccess access,
            SessionAccess sessions,
            People people,
            Past past) {
        this.past = past;
        this.table = table;
        this.bodies = bodies;
        this.access = access;
        this.sessions = sessions;
        this.people = people;
    }

    public Minutes visible(UUID id) {
        return past.there("council_minutes", "id", id, () -> past.ifOpenNow(() -> seen(known(id))));
    }

    private Minutes known(UUID id) {
        return table.find(id).orElseThrow(MinutesAccess::unknown);
    }

    /** The same with its row locked. */
    public Minutes lock(UUID id) {
        return seen(table.lock(id));
    }

    private Minutes seen(Minutes minutes) {
        if (sees(minutes)) {
            return minutes;
        }
        throw unknown();
    }

    /** Whoever was a member at a session reads its minutes, whoever holds the seat today. */
    boolean sees(Minutes minutes) {
        PersonView person = people.current();
        return person.has(Role.AUDITOR)
                || !signsAs(minutes, person).isEmpty()
                || bodies(person).contains(minutes.body())
                || (minutes.session() != null && table.isOfTenure(minutes.id(), person.id()));
    }

    /** Bodies whose minutes the person reads, as a member or because they work for the body. */
    Set<UUID> bodies(PersonView person) {
        Set<UUID> ids = new HashSet<>(access.bodiesOf(person.id()));
        ids.addAll(sessions.servedBy(person));
        return ids;
    }

    public MinutesStanding standing(Minutes minutes) {
        PersonView person = people.current();
        return new MinutesStanding(person.id(), signsAs(minutes, person));
    }

    private Set<SignsAs> signsAs(Minutes minutes, PersonView person) {
        return Arrays.stream(SignsAs.values())
                .filter(as -> signs(minutes, person, as))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whoever presided or kept the session; should that person have left, whoever chairs the body today, or another secretary. Nobody
     * signs in two parts.
     */
    private boolean signs(Minutes minutes, PersonView person, SignsAs as) {
        UUID named = as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary();
        UUID other = as == SignsAs.CHAIR ? minutes.secretary() : minutes.chair();
        if (person.id().equals(named)) {
            return true;
        }
        return !person.id().equals(other)
                && (as == SignsAs.CHAIR ? chairsToday(minutes.body(), person.id()) : person.has(Role.SECRETARY))
                && people.find(named).filter(PersonView::enabled).isEmpty();
    }

    private boolean chairsToday(UUID body, UUID person) {
        return bodies.seats(body).stream()
                .anyMatch(it -> it.position() == Position.CHAIR && person.equals(it.holder()));
    }

    private static NotFound unknown() {
        return new NotFound("problem.minutes-not-found");
    }
}
