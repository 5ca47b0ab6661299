package org.hito.firms.reminder;

import java.util.List;
import java.util.UUID;
import org.hito.finance.receivable.ChargeReminders;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestions;
import org.springframework.stereotype.Component;

/** Lists the reminders sent for a charge, for the charge's page. */
@Component
class PaymentReminderHistory implements ChargeReminders {

    private final FirmQuestions questions;

    PaymentReminderHistory(FirmQuestions questions) {
        this.questions = questions;
    }

    @Override
    public List<Reminder> of(UUID charge) {
        return questions.allOn(charge).stream()
                .filter(it -> it.about() == FirmQuestionKind.PAYMENT)
                .map(it -> new Reminder(it.askedAt(), it.byMail() ? Means.MAIL : Means.CALL, it.closedAt() == null))
                .toList();
    }
}
