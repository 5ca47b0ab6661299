package org.hito.council.minutes;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionReader;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Decides who may read and sign minutes. Readers are the body's members, the session's attendees, the secretaries of the
 * initiatives that the body decides on, the signers and auditors; anyone else gets "not found". A member with a conflict of
 * interest in a point gets an extract from {@link MinutesCopies}, and no additional minutes, unless they write or sign them.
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
    private final RoundAccess roundAccess;
    private final RoundList rounds;

    MinutesAccess(
            MinutesTable table,
            Bodies bodies,
            InitiativeAccess access,
            SessionAccess sessions,
            People people,
            AsOfReader asOfReader,
            SessionReader sessionReader,
            RoundAccess roundAccess,
            RoundList rounds) {
        this.rounds = rounds;
        this.roundAccess = roundAccess;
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
        boolean reader = person.has(Role.AUDITOR)
                || !signsAs(minutes, person).isEmpty()
                || bodies(person).contains(minutes.body())
                || (minutes.session() != null && table.isOfTenure(minutes.id(), person.id()));
        return reader && !isWithheld(minutes, person.id());
    }

    /** @param round the vote on it, or null */
    record Point(int number, UUID item, @Nullable UUID round) {}

    /** The agenda items that the minutes record, in the order of the voting log. */
    List<Point> points(Minutes minutes) {
        UUID session = minutes.session();
        return asOfReader.now(() -> session == null
                ? Stream.ofNullable(minutes.round())
                        .map(it -> new Point(1, rounds.get(it).item().id(), it))
                        .toList()
                : sessionReader.of(session).agenda().stream()
                        .map(it -> new Point(it.number(), it.item(), it.round()))
                        .toList());
    }

    /** The numbers of the points of which the current user reads only the title and the outcome. */
    public Set<Integer> hiddenPoints(Minutes minutes) {
        return hiddenPoints(minutes, people.current().id());
    }

    public Set<Integer> hiddenPoints(Minutes minutes, UUID person) {
        Set<UUID> conflicts = roundAccess.conflictsOf(person);
        return conflicts.isEmpty() || writesOrSigns(minutes, person)
                ? Set.of()
                : points(minutes).stream()
                        .filter(it -> conflicts.contains(it.item()))
                        .map(Point::number)
                        .collect(Collectors.toSet());
    }

    /** Additional minutes are free text. They are withheld from whoever reads only an extract of what they correct. */
    public boolean isWithheld(Minutes minutes, UUID person) {
        Minutes.Link corrects = minutes.corrects();
        if (corrects == null || roundAccess.conflictsOf(person).isEmpty() || writesOrSigns(minutes, person)) {
            return false;
        }
        Minutes corrected = load(corrects.id());
        return !hiddenPoints(corrected, person).isEmpty() || isWithheld(corrected, person);
    }

    /** The ids of all additional minutes that are withheld from the person. */
    UUID[] withheld(UUID person) {
        Set<UUID> conflicts = roundAccess.conflictsOf(person);
        return (conflicts.isEmpty() ? List.<Minutes>of() : table.additionalInBodiesOf(conflicts))
                .stream().filter(it -> isWithheld(it, person)).map(Minutes::id).toArray(UUID[]::new);
    }

    private boolean writesOrSigns(Minutes minutes, UUID person) {
        return minutes.signedBy(person)
                || people.find(person)
                        .filter(it -> !signsAs(minutes, it).isEmpty())
                        .isPresent();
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
