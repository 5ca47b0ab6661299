package org.hito.notification.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.UUID;
import org.hito.notification.Mail;
import org.hito.notification.MyMails;
import org.hito.notification.NotificationPreferences;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the caller's notification preferences and received mails. */
@RestController
class NotificationPreferenceApi {

    private final NotificationPreferences notificationPreferences;
    private final MyMails mails;

    NotificationPreferenceApi(NotificationPreferences notificationPreferences, MyMails mails) {
        this.notificationPreferences = notificationPreferences;
        this.mails = mails;
    }

    record OwnMail(
            UUID id,
            String kind,
            String subject,
            String text,
            Instant at,
            String state,
            @Nullable Instant sentAt) {}

    @GetMapping("/api/me/notifications")
    @Operation(operationId = "choice_read", summary = "Read your notification preferences")
    NotificationPreferences.NotificationChoices read() {
        return notificationPreferences.mine();
    }

    @GetMapping("/api/me/mails")
    @Operation(operationId = "choice_mails", summary = "List the mails addressed to you")
    PageOf<OwnMail> mails(@RequestParam @Nullable String after, @RequestParam @Nullable Integer limit) {
        return mails.page(after, PageLimit.of(limit)).map(this::own);
    }

    private OwnMail own(Mail mail) {
        return new OwnMail(
                mail.id(),
                mail.kind(),
                mail.subject(),
                mails.textForApi(mail),
                mail.at(),
                mail.state().name(),
                mail.sentAt());
    }
}
