package org.hito.firms.question;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedAnswered;
import org.hito.firms.need.Needs;
import org.hito.firms.need.RecordNeed;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Mails a firm the initiative's response to its need, with a link to state further needs. Unlike other questions to
 * firms, it never falls back to a phone call.
 */
@Component
class NeedAnswerNotification implements FirmQuestionType {

    private final Needs needs;
    private final NeedsQuestion needsQuestion;
    private final OutcomeQuestion outcomeQuestion;
    private final FirmQuestionSender firm;

    NeedAnswerNotification(
            Needs needs, NeedsQuestion needsQuestion, OutcomeQuestion outcomeQuestion, FirmQuestionSender firm) {
        this.needs = needs;
        this.needsQuestion = needsQuestion;
        this.outcomeQuestion = outcomeQuestion;
        this.firm = firm;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(NeedAnswered event) {
        Need need = needs.stated(event.need());
        if (need.firm() != null) {
            firm.notifyByMail(
                    need.id(),
                    need.initiative(),
                    need.firm(),
                    FirmQuestionKind.ANSWER,
                    Map.of(
                            "what",
                            need.what(),
                            "words",
                            Objects.requireNonNull(need.answer()).words()));
        }
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.ANSWER;
    }

    @Override
    public String form() {
        return RecordNeed.FORM;
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return needsQuestion.prefill(question);
    }

    @Override
    public List<ContextLine> context(FirmQuestion question) {
        return outcomeQuestion.context(needs.stated(Objects.requireNonNull(question.subject())));
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        needsQuestion.saveReply(question, reply);
    }
}
