package org.hito.notification.web;

import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.DemoProfile;
import org.hito.identity.People;
import org.hito.notification.Mail;
import org.hito.notification.MailRecipients;
import org.hito.notification.MyMails;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the demo's mails, which are never delivered: the current user's, or everyone's. */
@Controller
@Profile(DemoProfile.NAME)
@RequestMapping("/mails")
class DemoMailPages {

    private static final String ALL = "all";

    private final MyMails mails;
    private final People people;
    private final MailRecipients mailRecipients;

    DemoMailPages(MyMails mails, People people, MailRecipients mailRecipients) {
        this.mails = mails;
        this.people = people;
        this.mailRecipients = mailRecipients;
    }

    @GetMapping
    String list(@RequestParam(defaultValue = "") String to, @RequestParam @Nullable String after, Model model) {
        boolean all = to.equals(ALL);
        PageOf<Mail> page = mails.page(all ? null : people.current().id(), after, PageLimit.DEFAULT);
        Map<UUID, String> names = page.items().stream().collect(Collectors.toMap(Mail::id, mailRecipients::name));
        model.addAttribute("page", page);
        model.addAttribute("readers", names);
        model.addAttribute("all", all);
        return "notification/mails";
    }

    @GetMapping("/{id}")
    String show(@PathVariable UUID id, HttpServletRequest request, Model model) {
        Mail mail = mail(id);
        model.addAttribute("prefix", request.getContextPath());
        model.addAttribute("mail", mail);
        model.addAttribute("reader", mailRecipients.name(mail));
        return "notification/mail-shown";
    }

    /** The mail's HTML as a recipient would see it. */
    @GetMapping("/{id}/html")
    ResponseEntity<String> html(@PathVariable UUID id) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
                .header(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
                .body(mail(id).html());
    }

    private Mail mail(UUID id) {
        return mails.find(id).orElseThrow(DemoMailPages::unknown);
    }

    private static NotFound unknown() {
        return new NotFound("problem.mail-not-found");
    }
}
