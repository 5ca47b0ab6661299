package org.hito.identity.account;

import java.util.List;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.person.AccountVersions;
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
public class ChangePerson
        implements InputCommand<PersonId, ChangePerson.PersonChanged, None>, Versioned<PersonId>, InlineEdit<PersonId> {

    /** Null leaves a value unchanged. An empty email or firm removes it. */
    public record PersonChanged(
            @Nullable String displayName,
            @Nullable String email,
            @Nullable Set<Role> roles,
            @Nullable Boolean enabled,
            @Nullable String firm) {}

    private final PeopleRegister register;
    private final People people;
    private final AccountVersions versions;
    private final PeopleDirectory directory;

    ChangePerson(PeopleRegister register, People people, AccountVersions versions, PeopleDirectory directory) {
        this.register = register;
        this.people = people;
        this.versions = versions;
        this.directory = directory;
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
    public List<EditField> fields(PersonId person, Target posted) {
        return fields(directory.detail(person.value()).person());
    }

    public List<EditField> fields(PeopleDirectory.Listed person) {
        return List.of(
                EditField.of("displayName", "identity.field.displayName", person.displayName()),
                EditField.of("email", "identity.field.email", person.email()),
                EditField.choice("roles", "identity.field.roles", person.roles(), "Role"),
                EditField.of(
                        "firm",
                        "identity.field.firm",
                        person.firm() == null ? null : person.firm().name()),
                EditField.of("enabled", "identity.field.enabled", person.enabled()));
    }

    @Override
    public ChangeLog changes(PersonId person) {
        return ChangeLog.of(
                        AuditStream.SYSTEM,
                        IdentityAuditEvents.PERSON_CHANGED,
                        IdentityAuditEvents.PERSON_ENABLED,
                        IdentityAuditEvents.PERSON_DISABLED,
                        IdentityAuditEvents.ROLE_GIVEN,
                        IdentityAuditEvents.ROLE_TAKEN,
                        IdentityAuditEvents.FIRM_ACCOUNT_CHANGED)
                .about(person.value());
    }

    @Override
    public None execute(PersonId person, PersonChanged input, InputCheck check) {
        register.change(
                person.value(),
                new PeopleRegister.Change(input.displayName, input.email, input.roles, input.enabled, input.firm));
        return None.NONE;
    }
}
