package org.hito.council.election.web;

import java.util.UUID;
import org.hito.council.election.process.AskToChooseStart;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Asks a body to choose. Ballots are cast on the round, and {@code chosen} there tells the result. */
@RestController
class ElectionApi {

    /**
     * @param item as {@code items} of a session takes it
     * @param round of the written vote that has begun, or null where the choice waits for a session
     */
    record AskedView(UUID item, @Nullable UUID round) {}

    private final AskToChooseStart ask;
    private final RoundList rounds;

    ElectionApi(AskToChooseStart ask, RoundList rounds) {
        this.ask = ask;
        this.rounds = rounds;
    }

    /** Its form is that of {@code GET /api/forms/ask-to-choose?body=}. */
    @PostMapping("/api/bodies/{id}/choices")
    @ResponseStatus(HttpStatus.CREATED)
    AskedView ask(@PathVariable String id, @RequestBody SentForm sent) {
        UUID item = ask.submitted(Ids.of(id), sent);
        return new AskedView(item, rounds.last(item).map(Round::id).orElse(null));
    }
}
