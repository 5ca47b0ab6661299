package org.hito.notification.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Arrays;
import org.hito.notification.Mail;
import org.hito.notification.MailQueueMonitor;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the state of the mail queue, for administrators. Auditors may read. */
@RestController
@RequestMapping("/api/mail-queue")
class MailQueueApi {

    private final MailQueueMonitor queue;

    MailQueueApi(MailQueueMonitor queue) {
        this.queue = queue;
    }

    @GetMapping
    @Operation(summary = "Read the status of the mail queue")
    MailQueueMonitor.MailQueueStatus standing() {
        return queue.status();
    }

    @GetMapping("/mails")
    @Operation(summary = "List the mails in the queue")
    PageOf<MailQueueMonitor.QueuedMail> mails(
            @RequestParam @Nullable String state,
            @RequestParam @Nullable String after,
            @RequestParam @Nullable Integer limit) {
        return queue.page(state(state), after, PageLimit.of(limit));
    }

    static Mail.@Nullable State state(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        return Arrays.stream(Mail.State.values())
                .filter(it -> it.name().equals(text))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.mail-state"));
    }
}
