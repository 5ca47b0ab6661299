package org.hito.notification.web;

import java.util.List;
import org.hito.identity.AccountMail;
import org.hito.notification.Frequency;
import org.hito.notification.MyMails;
import org.hito.notification.NotificationPreferences;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page on which users choose how often they get each kind of notification, and in which language. */
@Controller
@RequestMapping("/me/notifications")
class NotificationPreferencePages {

    private static final int NEWEST = 10;

    private final NotificationPreferences notificationPreferences;
    private final MyMails mails;
    private final AccountMail accountMail;

    NotificationPreferencePages(
            NotificationPreferences notificationPreferences, MyMails mails, AccountMail accountMail) {
        this.notificationPreferences = notificationPreferences;
        this.mails = mails;
        this.accountMail = accountMail;
    }

    @GetMapping
    String show(Model model) {
        model.addAttribute("mine", notificationPreferences.mine());
        model.addAttribute("frequencies", List.of(Frequency.values()));
        model.addAttribute("mails", mails.page(null, NEWEST).items());
        model.addAttribute("mailLeaves", accountMail.enabled());
        return "notification/choices";
    }
}
