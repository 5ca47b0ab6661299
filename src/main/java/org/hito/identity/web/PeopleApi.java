package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.identity.Role;
import org.hito.identity.account.PeopleDirectory;
import org.hito.identity.account.PeopleDirectory.Detail;
import org.hito.identity.account.PeopleDirectory.Listed;
import org.hito.identity.token.Tokens;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for user accounts, for administrators. Auditors may read. */
@RestController
@RequestMapping("/api/people")
class PeopleApi {

    private final PeopleDirectory directory;

    PeopleApi(PeopleDirectory directory) {
        this.directory = directory;
    }

    @GetMapping
    @Operation(summary = "List user accounts")
    PageOf<Listed> list(
            @RequestParam @Nullable String q,
            @RequestParam @Nullable Role role,
            @RequestParam @Nullable String after,
            @RequestParam @Nullable Integer limit) {
        return directory.page(q, role, after, PageLimit.of(limit));
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a user account")
    Detail read(@PathVariable UUID id) {
        return directory.detail(id);
    }

    @GetMapping("/{id}/tokens")
    @Operation(summary = "List a person's tokens")
    List<Tokens.TokenSummary> tokens(@PathVariable UUID id) {
        return directory.detail(id).tokens();
    }
}
