package org.hito.council.minutes;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionReader;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.NotFound;
import org.hito.platform.past.AsOfReader;
import org.springframework.stereotype.Component;

/**
 * Decides who may read and sign minutes. Readers are the body's members, the session's attendees, the secretaries of the
 * initiatives that the body decides on, the signers and auditors; anyone else gets "not found". Every member reads the whole
 * text, including members recused from an agenda item; {@link VotingLogAccess} restricts the annex for those.
 */
@Component
public class MinutesAccess {

    private final MinutesTable table;
    private final Bodies bodies;
    private final InitiativeAccess access;
    private final SessionAccess sessions;
    private final People people;
    private final AsOfReader asOfReader;
    private final SessionReader sessionReader;

    MinutesAccess(
            MinutesTable table,
            Bodies bodies,
            InitiativeAccess access,
            SessionAccess sessions,
            People people,
            AsOfReader asOfReader,
            SessionReader sessionReader) {
        this.asOfReader = asOfReader;
        this.table = table;
        this.bodies = bodies;
        this.access = access;
        this.sessions = sessions;
        this.people = people;
        this.sessionReader = sessionReader;
    }

    public Minutes visible(UUID id) {
        return asOfReader.readExisting(
                "council_minutes", "id", id, () -> asOfReader.ifReadableNow(() -> requireVisible(load(id))));
    }

    private Minutes load(UUID id) {
        return table.find(id).orElseThrow(MinutesAccess::unknown);
    }

    /** Locks and returns the minutes if the current user may see them. */
    public Minutes lock(UUID id) {
        return requireVisible(table.lock(id));
    }

    private Minutes requireVisible(Minutes minutes) {
        if (sees(minutes)) {
            return minutes;
        }
        throw unknown();
    }

    /** A person who was a member at the time of a session may read its minutes, even if the seat has a new holder. */
    public boolean sees(Minutes minutes) {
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

    public MinutesSignerRoles signerRoles(Minutes minutes) {
        PersonView person = people.current();
        return new MinutesSignerRoles(person.id(), signsAs(minutes, person));
    }

    private Set<SignsAs> signsAs(Minutes minutes, PersonView person) {
        return Arrays.stream(SignsAs.values())
                .filter(as -> signs(minutes, person, as))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The person who presided or took the minutes signs, even after losing the seat or the role. A deactivated secretary is
     * replaced by any other secretary. Nobody signs twice.
     */
    private boolean signs(Minutes minutes, PersonView person, SignsAs as) {
        UUID named = as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary();
        UUID other = as == SignsAs.CHAIR ? minutes.secretary() : minutes.chair();
        if (person.id().equals(named)) {
            return true;
        }
        if (person.id().equals(other)) {
            return false;
        }
        if (as == SignsAs.SECRETARY) {
            return person.has(Role.SECRETARY) && (named.equals(other) || !isActive(named));
        }
        return access.bodiesOf(person.id()).contains(minutes.body())
                && !isActive(named)
                && replacementChair(minutes).equals(Optional.of(person.id()));
    }

    /** The first active member, starting with the chair. Those who attended come before those who did not. */
    private Optional<UUID> replacementChair(Minutes minutes) {
        Set<UUID> attended = Stream.ofNullable(minutes.session())
                .flatMap(it -> sessionReader.of(it).seats().stream())
                .flatMap(it -> it.attendancePeriods().stream())
                .map(it -> it.person())
                .collect(Collectors.toSet());
        return bodies.seats(minutes.body()).stream()
                .sorted(Comparator.comparing(it -> it.position() != Position.CHAIR))
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .sorted(Comparator.comparing(it -> !attended.contains(it)))
                .filter(it -> !it.equals(minutes.secretary()) && isActive(it))
                .filter(it -> minutes.signature(SignsAs.SECRETARY)
                        .filter(signed -> signed.person().equals(it))
                        .isEmpty())
                .findFirst();
    }

    private boolean isActive(UUID person) {
        return people.find(person).filter(PersonView::enabled).isPresent();
    }

    private static NotFound unknown() {
        return new NotFound("problem.minutes-not-found");
    }
}
