package org.hito.identity;

import java.util.Set;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/** Changes an account's details, roles and access. */
@CommandRoute(
        name = "change-person",
        summary = "Change an account's details, roles or access",
        page = "/people/{id:uuid}",
        api = "PATCH /api/people/{id:uuid}",
        operation = "people_change",
        customPage = true)
public class ChangePerson implements InputCommand<PersonId, ChangePerson.PersonChanged, None> {

    /** Null leaves a value unchanged. An empty email or firm removes it. */
    public record PersonChanged(
            @Nullable String displayName,
            @Nullable String email,
            @Nullable Set<Role> roles,
            @Nullable Boolean enabled,
            @Nullable String firm) {}

    private final PeopleRegister register;
    private final People people;

    ChangePerson(PeopleRegister register, People people) {
        this.register = register;
        this.people = people;
    }

    @Override
    public Permission permission(PersonId person) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(PersonId person, PersonChanged input, InputCheck check) {
        register.change(
                person.value(),
                new PeopleRegister.Change(input.displayName, input.email, input.roles, input.enabled, input.firm));
        return None.NONE;
    }
}
