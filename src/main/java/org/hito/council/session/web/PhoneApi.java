package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.council.session.recordedvote.PhonedVotesOfRound;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the votes given by phone in a written vote. */
@RestController
@RequestMapping("/api/rounds/{id}/phoned-votes")
class PhoneApi {

    private final PhonedVotesOfRound votes;

    PhoneApi(PhonedVotesOfRound votes) {
        this.votes = votes;
    }

    @GetMapping
    @Operation(summary = "List the votes given by phone in a round")
    List<PhonedVotesOfRound.PhonedVoteView> votes(@PathVariable String id) {
        return votes.of(Ids.of(id));
    }
}
