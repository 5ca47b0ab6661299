package org.hito.identity.account;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.springframework.http.HttpStatus;

/** Creates the account of another system. */
@CommandRoute(
        name = "create-service-account",
        summary = "Create a service account for another system",
        page = "/service-accounts/new",
        api = "POST /api/service-accounts",
        status = HttpStatus.CREATED,
        customPage = true)
@ApiTag(ApiSubject.TOKENS)
public class CreateServiceAccount implements InputCommand<None, ServiceAccountInput, ServiceAccount> {

    private final ServiceAccountRegister register;
    private final ServiceAccounts accounts;
    private final People people;

    CreateServiceAccount(ServiceAccountRegister register, ServiceAccounts accounts, People people) {
        this.register = register;
        this.accounts = accounts;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public ServiceAccount execute(None none, ServiceAccountInput input, InputCheck check) {
        return accounts.get(register.create(input));
    }

    @Override
    public String location(ServiceAccount account) {
        return "/api" + accounts.page(account);
    }
}
