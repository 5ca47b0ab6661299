package org.hito.firms.question;

import java.util.List;
import java.util.Objects;
import org.hito.firms.need.Answer;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The question that asks a firm for the outcome of the answer to its need. */
@Component
class AskOutcome implements FirmAsk {

    private final Needs needs;
    private final RecordOutcome record;
    private final Initiatives initiatives;
    private final MessageSource messages;

    AskOutcome(Needs needs, RecordOutcome record, Initiatives initiatives, MessageSource messages) {
        this.needs = needs;
        this.record = record;
        this.initiatives = initiatives;
        this.messages = messages;
    }

    @Override
    public Asked about() {
        return Asked.OUTCOME;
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
    public List<Told> told(FirmQuestion question) {
        return told(need(question));
    }

    /** Shows the firm's need and the answer that it got. */
    List<Told> told(Need need) {
        Answer answer = Objects.requireNonNull(need.answer());
        String initiative = initiatives.get(need.initiative()).name();
        return List.of(
                new Told(text("business.firm.said"), need.what(), "/needs/" + need.id()),
                new Told(
                        text("business.firm.got", initiative),
                        answer.name() == null ? answer.words() : answer.name() + ". " + answer.words(),
                        null));
    }

    @Override
    public boolean known(FirmQuestion question) {
        Answer answer = need(question).answer();
        return answer != null && answer.outcome() != null;
    }

    @Override
    public void take(FirmQuestion question, FirmReply reply) {
        record.told(need(question), reply.as(RecordOutcomeForm.class));
    }

    private Need need(FirmQuestion question) {
        return needs.answeredBy(Objects.requireNonNull(question.answer()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
