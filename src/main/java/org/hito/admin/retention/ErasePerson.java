package org.hito.admin.retention;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.ErasureReason;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;

/** Erases the personal data of a user. */
@CommandRoute(
        name = "erase-person",
        summary = "Erase a person's data, except what the law requires to be kept; this cannot be undone",
        page = "/people/{id}/erasure",
        operation = "keeping_erase",
        status = HttpStatus.NO_CONTENT,
        notice = "keeping.erased")
@Irreversible("confirm.erase")
public class ErasePerson implements InputCommand<PersonView, ErasePerson.Reason, None>, SubjectLoader<PersonView> {

    /** @param ground the legal basis; by default the person's own request */
    public record Reason(
            @Schema(implementation = ErasureReason.class) @Nullable
            String ground) {}

    private final PersonErasure personErasure;
    private final Erasure erasure;
    private final People people;
    private final ObjectProvider<SeatsOfPerson> seats;

    ErasePerson(PersonErasure personErasure, Erasure erasure, People people, ObjectProvider<SeatsOfPerson> seats) {
        this.personErasure = personErasure;
        this.erasure = erasure;
        this.people = people;
        this.seats = seats;
    }

    @Override
    public PersonView find(Target target) {
        return personErasure.person(target.id("problem.person-not-found"));
    }

    @Override
    public String title(PersonView person) {
        return person.displayName();
    }

    @Override
    public String page(PersonView person) {
        return "/people/" + person.id();
    }

    @Override
    public Permission permission(PersonView person) {
        return people.permission(Role.ADMINISTRATOR);
    }

    /** A person who holds a seat must remain named in it. */
    @Override
    public Permission precondition(PersonView person) {
        return person.human()
                .unless(
                        people.current().id().equals(person.id()),
                        () -> new StateConflict("problem.erasure-of-oneself"))
                .unless(
                        seats.stream().anyMatch(it -> !it.seatsOf(person.id()).isEmpty()),
                        () -> new StateConflict("problem.erasure-in-office"));
    }

    @Override
    public None execute(PersonView person, Reason input, InputCheck check) {
        ErasureReason erasureReason = ErasureReason.of(input.ground);
        check.validate();
        erasure.erase(AccountsToErase.KIND, person.id(), erasureReason);
        return None.NONE;
    }
}
