package org.hito.firms.question;

import java.util.List;
import java.util.Objects;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedAnswer;
import org.hito.firms.need.Needs;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Defines the follow-up question that asks a firm what it gained from the initiative's response to its need. */
@Component
class OutcomeQuestion implements FirmQuestionType {

    private final Needs needs;
    private final RecordOutcome record;
    private final Initiatives initiatives;
    private final MessageSource messages;

    OutcomeQuestion(Needs needs, RecordOutcome record, Initiatives initiatives, MessageSource messages) {
        this.needs = needs;
        this.record = record;
        this.initiatives = initiatives;
        this.messages = messages;
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.OUTCOME;
    }

    @Override
    public String form() {
        return RecordOutcome.FORM;
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return RecordOutcome.TOLD;
    }

    @Override
    public List<ContextLine> context(FirmQuestion question) {
        return context(need(question));
    }

    /** Shows the firm's need and the answer that it got. */
    List<ContextLine> context(Need need) {
        NeedAnswer needAnswer = Objects.requireNonNull(need.answer());
        String initiative = initiatives.get(need.initiative()).name();
        return List.of(
                new ContextLine(text("business.firm.said"), need.what(), "/needs/" + need.id()),
                new ContextLine(
                        text("business.firm.got", initiative),
                        needAnswer.name() == null ? needAnswer.words() : needAnswer.name() + ". " + needAnswer.words(),
                        null));
    }

    @Override
    public boolean alreadyAnswered(FirmQuestion question) {
        NeedAnswer needAnswer = need(question).answer();
        return needAnswer != null && needAnswer.outcome() != null;
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        record.told(need(question), reply.as(RecordOutcomeForm.class));
    }

    private Need need(FirmQuestion question) {
        return needs.answeredBy(Objects.requireNonNull(question.answer()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
