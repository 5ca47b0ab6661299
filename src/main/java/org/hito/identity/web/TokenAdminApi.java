package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.identity.account.PeopleDirectory;
import org.hito.identity.account.ServiceAccount;
import org.hito.identity.account.ServiceAccounts;
import org.hito.identity.token.Tokens;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists all tokens and service accounts, for administrators and auditors. */
@RestController
@ApiTag(ApiSubject.TOKENS)
class TokenAdminApi {

    private final PeopleDirectory directory;
    private final ServiceAccounts accounts;

    TokenAdminApi(PeopleDirectory directory, ServiceAccounts accounts) {
        this.directory = directory;
        this.accounts = accounts;
    }

    @GetMapping("/api/tokens/all")
    @Operation(summary = "List the valid tokens of all people and service accounts, the next to expire first")
    PageOf<Tokens.TokenSummary> tokens(@RequestParam @Nullable String after, @RequestParam @Nullable Integer limit) {
        return directory.tokens(after, PageLimit.of(limit));
    }

    @GetMapping("/api/service-accounts")
    @Operation(summary = "List the service accounts")
    PageOf<ServiceAccount> serviceAccounts(
            @RequestParam @Nullable String after, @RequestParam @Nullable Integer limit) {
        return PageOf.of(accounts.all(), after, PageLimit.of(limit), ServiceAccount::id);
    }

    @GetMapping("/api/service-accounts/{id}")
    @Operation(summary = "Get a service account")
    ServiceAccount serviceAccount(@PathVariable UUID id) {
        return accounts.get(id);
    }
}
