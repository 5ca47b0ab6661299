package org.hito.identity.provider.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.identity.provider.Newcomers;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for people who signed in at an identity provider and have no account, for administrators and auditors. */
@RestController
@RequestMapping("/api/newcomers")
class NewcomersApi {

    private final Newcomers newcomers;

    NewcomersApi(Newcomers newcomers) {
        this.newcomers = newcomers;
    }

    @GetMapping
    @Operation(summary = "List people who signed in at an identity provider and have no account")
    List<Newcomers.Newcomer> newcomers() {
        return newcomers.all();
    }
}
