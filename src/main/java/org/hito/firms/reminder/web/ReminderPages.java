package org.hito.firms.reminder.web;

import java.util.UUID;
import org.hito.firms.reminder.RemindPayment;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The button on the page of an amount due. */
@Controller
class ReminderPages {

    private final RemindPayment remind;

    ReminderPages(RemindPayment remind) {
        this.remind = remind;
    }

    @PostMapping("/charges/{id}/reminders")
    String remind(@PathVariable String id, RedirectAttributes flash) {
        UUID charge = Ids.of(id, "problem.charge-not-found");
        boolean byMail = remind.remind(charge).byMail();
        flash.addFlashAttribute("notice", byMail ? "reminder.by-mail" : "reminder.by-call");
        return "redirect:/charges/" + charge;
    }
}
