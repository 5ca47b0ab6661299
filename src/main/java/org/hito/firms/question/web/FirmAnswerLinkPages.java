package org.hito.firms.question.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.firms.question.FirmAnswerLinks;
import org.hito.firms.question.FirmAnswerLinks.OpenedQuestion;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.node.ObjectNode;

/**
 * The page behind the secret link that a firm receives by mail. It shows only that question, and only submitting the form
 * answers it.
 */
@Controller
@RequestMapping("/firms/{secret}")
class FirmAnswerLinkPages {

    private static final String PAGE = "firms/firm";

    private final FirmAnswerLinks links;
    private final TaskBrowserForm browser;
    private final Initiatives initiatives;

    FirmAnswerLinkPages(FirmAnswerLinks links, TaskBrowserForm browser, Initiatives initiatives) {
        this.links = links;
        this.browser = browser;
        this.initiatives = initiatives;
    }

    /** @param told whether it was answered just now */
    @GetMapping
    String read(
            @PathVariable String secret,
            @RequestParam(defaultValue = "false") boolean told,
            HttpServletResponse response,
            Model model) {
        OpenedQuestion openedQuestion = links.open(secret);
        PreparedForm preparedForm = links.form(openedQuestion);
        model.addAttribute("thanked", told || openedQuestion.answered());
        return show(secret, openedQuestion, preparedForm, preparedForm.data(), List.of(), response, model);
    }

    @NotACommand(value = NotACommand.Reason.SECRET_LINK, api = "POST /api/needs/{id}/outcome")
    @PostMapping
    String tell(
            @PathVariable String secret,
            @RequestParam MultiValueMap<String, String> params,
            HttpServletResponse response,
            Model model) {
        OpenedQuestion openedQuestion = links.open(secret);
        if (openedQuestion.over()) {
            // a user who still had the page open is shown why the question is closed
            return "redirect:/firms/{secret}";
        }
        PreparedForm preparedForm = links.form(openedQuestion);
        MultiValueMap<String, String> typed = browser.typed(params);
        try {
            links.submitReply(secret, browser.decode(preparedForm.schema(), typed, preparedForm.initial()));
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("thanked", false);
            ObjectNode data = HtmlFormDecoder.edit(preparedForm.schema(), typed, preparedForm.initial());
            return show(secret, openedQuestion, preparedForm, data, invalid.fieldErrors(), response, model);
        }
        addPrivacyHeaders(response);
        // redirect, so that a reload does not submit again
        return "redirect:/firms/{secret}?told=true";
    }

    /** Unsubscribes the mail's recipient. */
    @NotACommand(value = NotACommand.Reason.SECRET_LINK, api = "POST /api/contacts/{id}/withdraw")
    @PostMapping("/stop")
    String stop(@PathVariable String secret, HttpServletResponse response, Model model) {
        model.addAttribute("still", links.unsubscribe(secret) ? secret : null);
        addPrivacyHeaders(response);
        return "firms/firm-stopped";
    }

    private String show(
            String secret,
            OpenedQuestion openedQuestion,
            PreparedForm preparedForm,
            ObjectNode data,
            List<FieldError> errors,
            HttpServletResponse response,
            Model model) {
        addPrivacyHeaders(response);
        model.addAttribute("secret", secret);
        model.addAttribute("opened", openedQuestion);
        model.addAttribute("question", openedQuestion.question());
        model.addAttribute("writtenTo", links.contactStillConsents(openedQuestion.question()));
        model.addAttribute(
                "initiative",
                initiatives.get(openedQuestion.question().initiative()).name());
        model.addAttribute("form", browser.view(preparedForm, data, errors, null, LocaleContextHolder.getLocale()));
        return PAGE;
    }

    /** Keeps the secret link out of caches, search engines and Referer headers. */
    private static void addPrivacyHeaders(HttpServletResponse response) {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Robots-Tag", "noindex");
        response.setHeader("Referrer-Policy", "no-referrer");
    }
}
