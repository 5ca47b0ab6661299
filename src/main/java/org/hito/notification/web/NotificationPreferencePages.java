package org.hito.notification.web;

import java.util.List;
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

    NotificationPreferencePages(NotificationPreferences notificationPreferences, MyMails mails) {
        this.notificationPreferences = notificationPreferences;
        this.mails = mails;
    }

    @GetMapping
    String show(Model model) {
        model.addAttribute("mine", notificationPreferences.mine());
        model.addAttribute("frequencies", List.of(Frequency.values()));
        model.addAttribute("mails", mails.page(null, NEWEST).items());
        return "notification/choices";
    }
}
