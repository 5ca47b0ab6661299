package org.hito.council.session.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.Vote;
import org.hito.council.session.ObjectToVote;
import org.hito.council.session.WriteDownVote;
import org.hito.form.FieldError;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads votes by phone and objections, the same for page and interface. */
@Component
class PhoneActs {

    private static final String WRITE = "write-down-vote";

    /** What can be said by phone; conditions are worded by the member alone. */
    static final Vote[] BY_PHONE = {Vote.APPROVE, Vote.RETURN, Vote.REJECT, Vote.ABSTAIN};

    /**
     * @param seat whose holder gave the vote
     * @param vote APPROVE, RETURN, REJECT or ABSTAIN
     * @param grounds for all but APPROVE; of an objection, what is wrong
     * @param others keys that the act does not take
     */
    record SentVote(
            @Nullable String seat,
            @Nullable String vote,
            @Nullable String grounds,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {

        static final SentVote NONE = new SentVote(null, null, null, null);
    }

    private final RoundAccess access;
    private final WriteDownVote write;
    private final ObjectToVote object;
    private final FormSubmission submission;

    PhoneActs(RoundAccess access, WriteDownVote write, ObjectToVote object, FormSubmission submission) {
        this.access = access;
        this.write = write;
        this.object = object;
        this.submission = submission;
    }

    UUID round(String id) {
        return access.visible(Ids.of(id)).id();
    }

    void write(UUID round, SentVote sent) {
        Act act = submission.act(WRITE, sent.others());
        String seat = act.words("seat", sent.seat(), 36);
        Vote vote = act.choice("vote", sent.vote(), BY_PHONE);
        String grounds = act.groundsIfAny(sent.grounds());
        act.refuseIfInvalid();
        if (vote.needsGrounds() && grounds == null) {
            submission.refuse(WRITE, List.of(FieldError.of("grounds", "required")));
        }
        write.execute(round, Ids.of(seat, "problem.seat-not-found"), vote, grounds);
    }

    void object(UUID round, SentVote sent) {
        Act act = submission.act("object-to-vote", sent.others());
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        object.execute(round, grounds);
    }
}
