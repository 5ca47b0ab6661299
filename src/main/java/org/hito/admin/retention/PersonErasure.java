package org.hito.admin.retention;

import java.util.Optional;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.Ground;
import org.hito.identity.erasure.StandingErasures;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Erases what is known of somebody with an account: administrators do it, auditors see what it would do. */
@Component
public class PersonErasure {

    private final Erasure erasure;
    private final StandingErasures standing;
    private final People people;
    private final ObjectProvider<SeatsOfPerson> seats;

    PersonErasure(Erasure erasure, StandingErasures standing, People people, ObjectProvider<SeatsOfPerson> seats) {
        this.standing = standing;
        this.erasure = erasure;
        this.people = people;
        this.seats = seats;
    }

    public PersonView person(UUID id) {
        KeepingOverview.reader(people);
        return people.find(id).orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    public Erasure.Outlook look(UUID id) {
        return erasure.look(AccountsToErase.KIND, person(id).id());
    }

    /** The entry that tells what went and what stays of somebody of whom nothing is left to erase. */
    public Optional<Long> told(UUID id) {
        return erasure.isLeft(AccountsToErase.KIND, person(id).id())
                ? Optional.empty()
                : standing.inTrail().stream()
                        .filter(it -> it.id().equals(id))
                        .map(StandingErasures.Erased::entry)
                        .findFirst();
    }

    /** Whoever has an office goes on being named in it. */
    public Permission permission(UUID id) {
        return Permission.granted()
                .unless(
                        !people.current().has(Role.ADMINISTRATOR),
                        () -> new NotAllowed("problem.role-needed.ADMINISTRATOR"))
                .unless(people.current().id().equals(id), () -> new StateMoved("problem.erasure-of-oneself"))
                .unless(
                        seats.stream().anyMatch(it -> !it.seatsOf(id).isEmpty()),
                        () -> new StateMoved("problem.erasure-in-office"));
    }

    @Transactional
    public void erase(UUID id, Ground ground) {
        UUID known = person(id).id();
        permission(known).require();
        erasure.erase(AccountsToErase.KIND, known, ground);
    }
}
