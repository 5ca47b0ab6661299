package org.hito.identity.password;

import java.time.Instant;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.PasswordChange;
import org.hito.identity.account.PersonId;
import org.hito.platform.Permission;
import org.hito.platform.Secret;
import org.springframework.http.HttpStatus;

/** Creates a link with which a person can set a password once. Only this response contains its secret. */
@CommandRoute(
        name = "make-password-link",
        summary = "Create a one-time link for setting a password",
        page = "/people/{id:uuid}/password-link",
        operation = "people_makeLink",
        status = HttpStatus.CREATED,
        customPage = true)
public class MakePasswordLink implements ButtonCommand<PersonId, MakePasswordLink.PasswordLink> {

    public record PasswordLink(@Secret String path, Instant expiresAt) {}

    private final PasswordChange passwords;
    private final People people;

    MakePasswordLink(PasswordChange passwords, People people) {
        this.passwords = passwords;
        this.people = people;
    }

    @Override
    public Permission permission(PersonId person) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public PasswordLink execute(PersonId person) {
        PasswordChange.Link link = passwords.link(person.value());
        return new PasswordLink(link.path(), link.expiresAt());
    }
}
