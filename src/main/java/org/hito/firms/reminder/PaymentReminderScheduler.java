package org.hito.firms.reminder;

import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Sends the payment reminders that are due. Runs hourly, which is enough for dates. */
@Component
public class PaymentReminderScheduler {

    private final UnpaidChargeTable table;
    private final ReminderPolicy policy;
    private final RemindPayment remind;
    private final CommunityCalendar calendar;
    private final JobItems items;

    PaymentReminderScheduler(
            UnpaidChargeTable table,
            ReminderPolicy policy,
            RemindPayment remind,
            CommunityCalendar calendar,
            JobItems items) {
        this.table = table;
        this.policy = policy;
        this.remind = remind;
        this.calendar = calendar;
        this.items = items;
    }

    @Scheduled(initialDelayString = "25m", fixedDelayString = "1h")
    public void remind() {
        items.forEach(
                "payment-reminders",
                table.expected(policy.first(calendar.today()), policy.last(calendar.today())),
                it -> new JobItem(it.charge(), it.initiative()),
                this::due,
                it -> table.locked(it.charge()).filter(this::due).ifPresent(now -> remind.sendAutomatic(now.charge())));
    }

    private boolean due(UnpaidCharge it) {
        return policy.due(it, calendar.today());
    }
}
