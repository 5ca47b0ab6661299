package org.hito.assurance.readers.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.hito.assurance.readers.InitiativeReaders;
import org.hito.identity.token.Tokens;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists the readers of an initiative, for auditors. */
@RestController
class ReadersApi {

    @Schema(name = "InitiativeReaders")
    record ReadersJson(List<ReaderJson> items) {}

    @Schema(name = "InitiativeReader")
    record ReaderJson(
            @Schema(description = "The username") String person,
            String name,
            List<String> through,
            List<String> covers,
            List<Tokens.TokenSummary> tokens,
            @Nullable Instant lastSignIn) {}

    private final InitiativeReaders readers;
    private final InitiativeAccess access;

    ReadersApi(InitiativeReaders readers, InitiativeAccess access) {
        this.readers = readers;
        this.access = access;
    }

    @TodayOnly
    @GetMapping("/api/initiatives/{id}/readers")
    @Operation(
            summary = "List who can read an initiative today, and why",
            description = "For auditors. `through` and `covers` are texts in the language of the request.")
    ReadersJson readers(@PathVariable String id) {
        return new ReadersJson(
                readers.of(List.of(access.visible(Ids.ofInitiative(id)).id())).stream()
                        .map(it -> new ReaderJson(
                                it.person().username(),
                                it.person().displayName(),
                                it.through(),
                                it.covers(),
                                it.tokens(),
                                it.lastSignIn()))
                        .toList());
    }
}
