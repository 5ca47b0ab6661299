package org.hito.firms.reminder;

import java.util.List;
import org.hito.platform.ActingUser;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentUser;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends the payment reminders that are due. Runs hourly, which is enough for dates. */
@Component
public class PaymentReminderScheduler {

    private final UnpaidChargeTable table;
    private final ReminderPolicy policy;
    private final RemindPayment remind;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    PaymentReminderScheduler(
            UnpaidChargeTable table,
            ReminderPolicy policy,
            RemindPayment remind,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            TransactionTemplate transaction) {
        this.table = table;
        this.policy = policy;
        this.remind = remind;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    /** Uses one transaction per charge, and checks its current state again. */
    @Scheduled(initialDelayString = "25m", fixedDelayString = "1h")
    public void remind() {
        List<UnpaidCharge> due = table.expected(policy.first(calendar.today()), policy.last(calendar.today())).stream()
                .filter(this::due)
                .toList();
        if (!due.isEmpty()) {
            currentUser.as(ActingUser.PROCESS, () -> {
                due.forEach(it -> transaction.executeWithoutResult(status -> table.locked(it.charge())
                        .filter(this::due)
                        .ifPresent(now -> remind.sendAutomatic(now.charge()))));
                return due;
            });
        }
    }

    private boolean due(UnpaidCharge it) {
        return policy.due(it, calendar.today());
    }
}
