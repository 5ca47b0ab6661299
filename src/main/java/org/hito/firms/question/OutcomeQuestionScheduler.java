package org.hito.firms.question;

import java.util.List;
import java.util.UUID;
import org.hito.firms.need.Needs;
import org.hito.platform.ActingUser;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentUser;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Asks firms for the outcome of an answered need once its follow-up date has come. Runs hourly, which is enough for dates. */
@Component
public class OutcomeQuestionScheduler {

    private final FirmQuestionTable table;
    private final Needs needs;
    private final FirmQuestionSender questionSender;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    OutcomeQuestionScheduler(
            FirmQuestionTable table,
            Needs needs,
            FirmQuestionSender questionSender,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            TransactionTemplate transaction) {
        this.table = table;
        this.needs = needs;
        this.questionSender = questionSender;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    /** Uses one transaction per question. A second instance finds them already sent. */
    @Scheduled(initialDelayString = "20m", fixedDelayString = "1h")
    public void sendDueQuestions() {
        List<UUID> due = table.due(calendar.today());
        if (!due.isEmpty()) {
            currentUser.as(ActingUser.PROCESS, () -> {
                due.forEach(it ->
                        transaction.executeWithoutResult(status -> questionSender.askForOutcome(needs.answeredBy(it))));
                return due;
            });
        }
    }
}
