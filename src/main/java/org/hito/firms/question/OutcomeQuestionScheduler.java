package org.hito.firms.question;

import org.hito.firms.need.Needs;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Asks firms for the outcome of an answered need once its follow-up date has come. Runs hourly, which is enough for dates. */
@Component
public class OutcomeQuestionScheduler {

    private final FirmQuestionTable table;
    private final Needs needs;
    private final FirmQuestionSender questionSender;
    private final CommunityCalendar calendar;
    private final JobItems items;

    OutcomeQuestionScheduler(
            FirmQuestionTable table,
            Needs needs,
            FirmQuestionSender questionSender,
            CommunityCalendar calendar,
            JobItems items) {
        this.table = table;
        this.needs = needs;
        this.questionSender = questionSender;
        this.calendar = calendar;
        this.items = items;
    }

    /** A second instance finds them already sent. */
    @Scheduled(initialDelayString = "20m", fixedDelayString = "1h")
    public void sendDueQuestions() {
        items.forEach(
                "outcome-questions",
                table.due(calendar.today()),
                it -> new JobItem(it.answer(), it.initiative()),
                it -> {
                    if (table.due(calendar.today()).contains(it)) {
                        questionSender.askForOutcome(needs.answeredBy(it.answer()));
                    }
                });
    }
}
