package org.hito.identity.password;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Versioned;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.PasswordChange;
import org.hito.identity.account.PersonId;
import org.hito.identity.person.AccountVersions;
import org.hito.platform.Permission;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Sets another person's password. The password is hashed before the transaction begins. */
@CommandRoute(
        name = "set-person-password",
        summary = "Set a person's password",
        page = "/people/{id:uuid}/password",
        api = "PUT /api/people/{id:uuid}/password",
        operation = "people_setPassword",
        status = HttpStatus.NO_CONTENT,
        customPage = true,
        transactional = false)
@ETagSource("/api/people/{id}")
public class SetPersonPassword
        implements InputCommand<PersonId, SetPersonPassword.NewPassword, None>, Versioned<PersonId> {

    public record NewPassword(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Verbatim @Nullable
            String password) {}

    private final PasswordChange passwords;
    private final People people;
    private final AccountVersions versions;

    SetPersonPassword(PasswordChange passwords, People people, AccountVersions versions) {
        this.passwords = passwords;
        this.people = people;
        this.versions = versions;
    }

    @Override
    public Permission permission(PersonId person) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Object state(PersonId person) {
        return versions.state(person.value());
    }

    @Override
    public None execute(PersonId person, NewPassword input, InputCheck check) {
        passwords.byAdministrator(person.value(), Objects.requireNonNullElse(input.password, ""));
        return None.NONE;
    }
}
