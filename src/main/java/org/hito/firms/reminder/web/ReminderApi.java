package org.hito.firms.reminder.web;

import org.hito.firms.question.FirmQuestion;
import org.hito.firms.reminder.RemindPayment;
import org.hito.platform.Ids;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Reminders for programs. */
@RestController
class ReminderApi {

    private final RemindPayment remind;

    ReminderApi(RemindPayment remind) {
        this.remind = remind;
    }

    /** By mail to a contact who agreed to it, otherwise by a task to call. */
    @PostMapping("/api/charges/{id}/reminders")
    @ResponseStatus(HttpStatus.CREATED)
    FirmQuestion remind(@PathVariable String id) {
        return remind.remind(Ids.of(id, "problem.charge-not-found"));
    }
}
