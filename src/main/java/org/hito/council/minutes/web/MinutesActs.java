package org.hito.council.minutes.web;

import java.util.UUID;
import org.hito.council.minutes.ApproveMinutes;
import org.hito.council.minutes.CorrectMinutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.SignMinutes;
import org.hito.council.minutes.TellWrittenVote;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** What is done with minutes, the same for page and interface. */
@Component
class MinutesActs {

    private static final int LONGEST_STATEMENT = 500;
    private static final int LONGEST_CORRECTION = 20_000;
    private static final int LONGEST_PASSWORD = 200;

    private final MinutesList minutes;
    private final ApproveMinutes approve;
    private final SignMinutes sign;
    private final CorrectMinutes correct;
    private final TellWrittenVote tell;
    private final FormSubmission submission;

    MinutesActs(
            MinutesList minutes,
            ApproveMinutes approve,
            SignMinutes sign,
            CorrectMinutes correct,
            TellWrittenVote tell,
            FormSubmission submission) {
        this.minutes = minutes;
        this.approve = approve;
        this.sign = sign;
        this.correct = correct;
        this.tell = tell;
        this.submission = submission;
    }

    UUID tell(UUID round, SentVote sent) {
        submission.act("tell-written-vote", sent.others()).refuseIfInvalid();
        return tell.execute(round, sent.secretary());
    }

    /** @param read digest of the text that was read, or null */
    void approve(UUID id, @Nullable String read) {
        approve.execute(id, read);
    }

    void sign(UUID id, SentSignature sent) {
        minutes.visible(id);
        Act act = submission.act("sign-minutes", sent.others());
        String password = act.words("password", sent.password(), LONGEST_PASSWORD);
        String statement = act.words("statement", sent.statement(), LONGEST_STATEMENT);
        act.refuseIfInvalid();
        sign.execute(id, password, statement);
    }

    UUID correct(UUID id, SentCorrection sent) {
        minutes.visible(id);
        Act act = submission.act("correct-minutes", sent.others());
        String text = act.words("text", sent.text(), LONGEST_CORRECTION);
        act.refuseIfInvalid();
        return correct.execute(id, text);
    }
}
