package org.hito.council.session.web;

import java.util.List;
import java.util.UUID;
import org.hito.council.session.PhonedVotesOfRound;
import org.hito.council.session.web.PhoneActs.SentVote;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Votes that members give by phone on what is asked in writing. */
@RestController
@RequestMapping("/api/rounds/{id}/phoned-votes")
class PhoneApi {

    private final PhoneActs acts;
    private final PhonedVotesOfRound votes;

    PhoneApi(PhoneActs acts, PhonedVotesOfRound votes) {
        this.acts = acts;
        this.votes = votes;
    }

    @GetMapping
    List<PhonedVotesOfRound.Phoned> votes(@PathVariable String id) {
        return votes.of(acts.round(id));
    }

    /** By a secretary of what the body decides. It counts when the round closes, unless its member objects or votes. */
    @PostMapping
    List<PhonedVotesOfRound.Phoned> write(
            @PathVariable String id, @RequestBody(required = false) @Nullable SentVote sent) {
        UUID round = acts.round(id);
        acts.write(round, sent == null ? SentVote.NONE : sent);
        return votes.of(round);
    }

    /** Against how the reader's vote was written down. */
    @PostMapping("/objection")
    List<PhonedVotesOfRound.Phoned> object(
            @PathVariable String id, @RequestBody(required = false) @Nullable SentVote sent) {
        UUID round = acts.round(id);
        acts.object(round, sent == null ? SentVote.NONE : sent);
        return votes.of(round);
    }
}
