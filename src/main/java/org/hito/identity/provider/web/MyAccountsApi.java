package org.hito.identity.provider.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.identity.OpenToFirms;
import org.hito.identity.provider.MyAccounts;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** By which accounts elsewhere the caller signs in. One is joined in a browser only, by signing in there. */
@RestController
@RequestMapping("/api/me/accounts")
@OpenToFirms
class MyAccountsApi {

    private final MyAccounts accounts;

    MyAccountsApi(MyAccounts accounts) {
        this.accounts = accounts;
    }

    @GetMapping
    @Operation(summary = "List your linked accounts at identity providers")
    List<MyAccounts.MyAccount> accounts() {
        return accounts.mine();
    }
}
