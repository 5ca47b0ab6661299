package org.hito.identity.account;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Objects;
import java.util.Set;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Creates an account without a password. */
@CommandRoute(
        name = "add-person",
        summary = "Create an account",
        page = "/people",
        operation = "people_add",
        status = HttpStatus.CREATED,
        customPage = true)
public class AddPerson implements InputCommand<None, AddPerson.PersonAdded, PersonId> {

    /** @param firm for a firm's account, the firm's tax id or name; such an account sees only that firm */
    public record PersonAdded(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String username,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String displayName,

            @Nullable String email,
            @Nullable Set<Role> roles,
            @Nullable String firm) {}

    private final PeopleRegister register;
    private final People people;

    AddPerson(PeopleRegister register, People people) {
        this.register = register;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public PersonId execute(None none, PersonAdded input, InputCheck check) {
        return new PersonId(register.add(new PeopleRegister.NewPerson(
                Objects.requireNonNullElse(input.username, ""),
                Objects.requireNonNullElse(input.displayName, ""),
                input.email,
                Objects.requireNonNullElse(input.roles, Set.of()),
                input.firm)));
    }

    @Override
    public String location(PersonId person) {
        return "/api/people/" + person.value();
    }
}
