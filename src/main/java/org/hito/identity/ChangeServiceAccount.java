package org.hito.identity;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.platform.Permission;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;

/** Changes or disables a service account. */
@CommandRoute(
        name = "change-service-account",
        summary = "Change a service account's name, role or initiatives, or disable it",
        page = "/service-accounts/{id:uuid}/edit",
        api = "PATCH /api/service-accounts/{id:uuid}",
        customPage = true)
@ApiTag(ApiSubject.TOKENS)
public class ChangeServiceAccount implements InputCommand<ServiceAccount, ServiceAccountInput, ServiceAccount> {

    private final ServiceAccountRegister register;
    private final ServiceAccounts accounts;
    private final People people;

    ChangeServiceAccount(ServiceAccountRegister register, ServiceAccounts accounts, People people) {
        this.register = register;
        this.accounts = accounts;
        this.people = people;
    }

    @Override
    public Permission permission(ServiceAccount account) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public ServiceAccount execute(ServiceAccount account, ServiceAccountInput input, InputCheck check) {
        register.change(account, input);
        return accounts.get(account.id());
    }
}
