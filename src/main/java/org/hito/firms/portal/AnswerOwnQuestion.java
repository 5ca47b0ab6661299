package org.hito.firms.portal;

import org.hito.command.CommandRoute;
import org.hito.command.FormDataRequest;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.question.FirmAnswerLinks;
import org.hito.firms.question.FirmQuestionTypes;
import org.hito.identity.OpenToFirms;
import org.hito.platform.Permission;
import org.hito.workflow.task.form.FormSubmission;
import org.springframework.http.HttpStatus;

/**
 * Lets a firm's signed-in user answer a question that an initiative sent to the firm, such as an invitation. It is not
 * a {@code FormCommand}, because each kind of question has its own form.
 */
@OpenToFirms
@CommandRoute(
        name = "answer-own-question",
        summary =
                "Answer a question to the user's own firm, with the form of its kind: record-need, record-outcome, answer-invitation, tell-sales or tell-payment",
        page = "/firm/questions/{id}",
        api = "POST /api/firm/questions/{id}/answer",
        operation = "ownFirm_answer",
        status = HttpStatus.NO_CONTENT,
        customPage = true)
@LocksInitiative("SELECT initiative FROM business_question WHERE id = :id")
public class AnswerOwnQuestion
        implements InputCommand<FirmAnswerLinks.OpenedQuestion, FormDataRequest, None>,
                SubjectLoader<FirmAnswerLinks.OpenedQuestion> {

    private final OwnFirm firm;
    private final FirmAnswerLinks links;
    private final FirmQuestionTypes questionTypes;
    private final FormSubmission submission;

    AnswerOwnQuestion(OwnFirm firm, FirmAnswerLinks links, FirmQuestionTypes questionTypes, FormSubmission submission) {
        this.firm = firm;
        this.links = links;
        this.questionTypes = questionTypes;
        this.submission = submission;
    }

    @Override
    public FirmAnswerLinks.OpenedQuestion find(Target target) {
        return firm.question(target.id("problem.question-not-found"));
    }

    @Override
    public String page(FirmAnswerLinks.OpenedQuestion question) {
        return "/firm";
    }

    /** A firm finds only its own questions. */
    @Override
    public Permission permission(FirmAnswerLinks.OpenedQuestion question) {
        return Permission.granted();
    }

    @Override
    public None execute(FirmAnswerLinks.OpenedQuestion openedQuestion, FormDataRequest input, InputCheck check) {
        links.submitReplySignedIn(
                openedQuestion,
                submission.data(
                        input, questionTypes.of(openedQuestion.question()).form()));
        return None.NONE;
    }
}
