package org.hito.identity.provider.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.identity.OpenToFirms;
import org.hito.identity.provider.MyAccounts;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that lists the caller's linked accounts. An account can be linked only in a browser, by signing in at
 * its provider.
 */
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
