package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.password.ForgottenPassword;
import org.hito.platform.problem.TooManyRequests;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The forgotten-password page and endpoint. They mail a reset link, or say whom to ask for one. */
@Controller
@OpenToFirms
@NotACommand(NotACommand.Reason.SIGN_IN)
class ForgottenPasswordPages {

    private final ForgottenPassword forgotten;

    ForgottenPasswordPages(ForgottenPassword forgotten) {
        this.forgotten = forgotten;
    }

    /** @param who username or mail address */
    @Schema(name = "Forgotten")
    record PasswordResetRequest(@Nullable String who) {}

    @GetMapping("/forgotten-password")
    String show(@RequestParam @Nullable String to, Model model) {
        return page("", to, model);
    }

    @PostMapping("/forgotten-password")
    String ask(
            @RequestParam(defaultValue = "") String who,
            @RequestParam @Nullable String to,
            HttpServletRequest request,
            HttpServletResponse response,
            Model model,
            RedirectAttributes redirect) {
        if (who.isBlank()) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("error", "identity.forgotten.who.required");
            return page(who, to, model);
        }
        try {
            forgotten.requestLink(who, ReturnPath.checked(to), request.getRemoteAddr());
            redirect.addFlashAttribute("asked", true);
            return "redirect:" + ReturnPath.leadingTo("/forgotten-password", to);
        } catch (TooManyRequests tooManyRequests) {
            response.setStatus(HttpStatus.TOO_MANY_REQUESTS.value());
            response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(tooManyRequests.retryAfter()));
            model.addAttribute("error", "identity.sign-in.throttled");
            model.addAttribute("wait", tooManyRequests.retryAfter());
            return page(who, to, model);
        }
    }

    @PostMapping("/api/forgotten-password")
    @ResponseStatus(HttpStatus.ACCEPTED)
    @ResponseBody
    @Operation(
            summary = "Request a password reset link by mail",
            description =
                    "The response does not reveal whether the account exists. No link is sent without a mail server.")
    void ask(@RequestBody PasswordResetRequest sent, HttpServletRequest request) {
        forgotten.requestLink(Objects.requireNonNullElse(sent.who, ""), ReturnPath.HOME, request.getRemoteAddr());
    }

    private String page(String who, @Nullable String to, Model model) {
        model.addAttribute("to", ReturnPath.checked(to));
        model.addAttribute("who", who);
        model.addAttribute("byMail", forgotten.byMail());
        model.addAttribute("whomToAsk", forgotten.administratorNames());
        return "identity/forgotten-password";
    }
}
