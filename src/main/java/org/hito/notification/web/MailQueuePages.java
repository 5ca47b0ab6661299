package org.hito.notification.web;

import java.util.List;
import java.util.Map;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.notification.Mail;
import org.hito.notification.MailQueueMonitor;
import org.hito.notification.SendTestMail;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page that shows the mail queue and sends a test mail. */
@Controller
@RequestMapping("/mail-queue")
class MailQueuePages {

    private static final String PAGE = "redirect:/mail-queue";
    private static final String TEST_TO = "testTo";

    private final MailQueueMonitor queue;
    private final SendTestMail testMail;
    private final MessageFormatter messageFormatter;
    private final Commands commands;
    private final PublicUrl publicUrl;

    MailQueuePages(
            MailQueueMonitor queue,
            SendTestMail testMail,
            MessageFormatter messageFormatter,
            Commands commands,
            PublicUrl publicUrl) {
        this.queue = queue;
        this.testMail = testMail;
        this.messageFormatter = messageFormatter;
        this.commands = commands;
        this.publicUrl = publicUrl;
    }

    @GetMapping
    String show(@RequestParam @Nullable String state, @RequestParam @Nullable String after, Model model) {
        Mail.State requestedState = MailQueueApi.state(state);
        model.addAttribute("standing", queue.status());
        model.addAttribute("addressMissing", publicUrl.mailWaits());
        model.addAttribute("page", queue.page(requestedState, after, PageLimit.DEFAULT));
        model.addAttribute("state", requestedState);
        model.addAttribute("states", List.of(Mail.State.values()));
        boolean administrator = commands.permits(SendTestMail.class, None.NONE);
        model.addAttribute("administrator", administrator);
        if (administrator && !model.containsAttribute(TEST_TO)) {
            model.addAttribute(TEST_TO, testMail.ownAddress().orElse(""));
        }
        return "notification/queue";
    }

    /** Redirects to the queue if the user reloads a form's response. */
    @GetMapping({"/retry", "/{id}/retry", "/test"})
    String back() {
        return PAGE;
    }

    @PostMapping("/test")
    String sendTestMail(@RequestParam(defaultValue = "") String to, RedirectAttributes redirect) {
        redirect.addFlashAttribute(TEST_TO, to);
        try {
            SendTestMail.TestMailResult result =
                    commands.run(SendTestMail.class, Target.NONE, new SendTestMail.TestMailRequest(to));
            redirect.addFlashAttribute("notice", result.sent() ? result.explanation() : failure(result));
            redirect.addFlashAttribute("noticeTone", result.sent() ? "good" : "bad");
        } catch (BadInput invalid) {
            redirect.addFlashAttribute("notice", invalid.messageKey());
            redirect.addFlashAttribute("noticeTone", "bad");
            redirect.addFlashAttribute("testToInvalid", true);
        }
        return PAGE;
    }

    private String failure(SendTestMail.TestMailResult result) {
        String detail = result.detail();
        String text = messageFormatter.format("notification.test.failed", Map.of("explanation", result.explanation()));
        return detail == null
                ? text
                : text + " " + messageFormatter.format("notification.test.detail", Map.of("detail", detail));
    }
}
