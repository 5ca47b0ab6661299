package org.hito.council.question.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import java.util.UUID;
import org.hito.council.question.AnswerQuestion;
import org.hito.council.question.AskDirector;
import org.hito.council.round.RoundAccess;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads questions and answers, the same for page and interface. */
@Component
class QuestionActs {

    private static final int LONGEST = 2_000;

    /** @param others keys that the act does not take */
    record SentText(
            @Nullable String text,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {

        static final SentText NONE = new SentText(null, null);
    }

    private final RoundAccess access;
    private final AskDirector ask;
    private final AnswerQuestion answer;
    private final FormSubmission submission;

    QuestionActs(RoundAccess access, AskDirector ask, AnswerQuestion answer, FormSubmission submission) {
        this.access = access;
        this.ask = ask;
        this.answer = answer;
        this.submission = submission;
    }

    UUID round(String id) {
        return access.visible(Ids.of(id)).id();
    }

    void ask(UUID round, SentText sent) {
        ask.execute(round, text("ask-director", sent));
    }

    void answer(String question, SentText sent) {
        answer.execute(Ids.of(question), text("answer-question", sent));
    }

    private String text(String name, SentText sent) {
        Act act = submission.act(name, sent.others());
        String text = act.words("text", sent.text(), LONGEST);
        act.refuseIfInvalid();
        return text;
    }
}
