package org.hito.identity.account;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;

/** Changes or disables a service account. */
@CommandRoute(
        name = "change-service-account",
        summary = "Change a service account's name, role or initiatives, or disable it",
        page = "/service-accounts/{id:uuid}/edit",
        api = "PATCH /api/service-accounts/{id:uuid}",
        customPage = true)
@ApiTag(ApiSubject.TOKENS)
public class ChangeServiceAccount
        implements InputCommand<ServiceAccount, ServiceAccountInput, ServiceAccount>,
                Versioned<ServiceAccount>,
                InlineEdit<ServiceAccount> {

    private final ServiceAccountRegister register;
    private final ServiceAccounts accounts;
    private final People people;
    private final ServiceInitiatives initiatives;

    ChangeServiceAccount(
            ServiceAccountRegister register, ServiceAccounts accounts, People people, ServiceInitiatives initiatives) {
        this.register = register;
        this.accounts = accounts;
        this.people = people;
        this.initiatives = initiatives;
    }

    @Override
    public Permission permission(ServiceAccount account) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Object state(ServiceAccount account) {
        return List.of(
                account.id(),
                account.name(),
                new TreeSet<>(account.roles()),
                new TreeSet<>(account.initiativeIds()),
                account.enabled());
    }

    @Override
    public List<EditField> fields(ServiceAccount account, Target posted) {
        Map<String, String> names = new HashMap<>();
        Stream.concat(
                        account.initiatives().stream(),
                        initiatives
                                .search(Objects.toString(posted.parameter("q"), ""), ServiceInitiatives.OFFERED)
                                .stream())
                .forEach(it -> names.put(it.id().toString(), it.name()));
        return List.of(
                EditField.of("name", "identity.field.name", account.name()),
                EditField.choice("role", "identity.field.role", account.roles(), "Role"),
                new EditField(
                        "initiatives",
                        "service-account.initiatives",
                        account.initiativeIds(),
                        it -> names.getOrDefault(it, it)),
                EditField.of("enabled", "service-account.enabled", account.enabled()));
    }

    @Override
    public ServiceAccount execute(ServiceAccount account, ServiceAccountInput input, InputCheck check) {
        register.change(account, input);
        return accounts.get(account.id());
    }
}
