package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.command.NotACommand;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.OpenToFirms;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.account.FirmAccounts;
import org.hito.identity.account.PasswordChange;
import org.hito.platform.Secret;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Sets a password by a one-time link, and signs the person in. */
@Controller
@RequestMapping("/new-password")
@OpenToFirms
@NotACommand(NotACommand.Reason.SECRET_LINK)
class NewPasswordPages {

    private final PasswordChange passwords;
    private final FirmAccounts accounts;
    private final Sessions sessions;
    private final People people;

    NewPasswordPages(PasswordChange passwords, FirmAccounts accounts, Sessions sessions, People people) {
        this.passwords = passwords;
        this.accounts = accounts;
        this.sessions = sessions;
        this.people = people;
    }

    @GetMapping
    String show(@RequestParam(defaultValue = "") String token, @RequestParam @Nullable String to, Model model) {
        model.addAttribute("to", ReturnPath.checked(to));
        model.addAttribute("holder", person(token));
        model.addAttribute("token", token);
        return "identity/new-password";
    }

    @PostMapping
    ModelAndView set(
            @RequestParam(defaultValue = "") @Secret String token,
            @RequestParam(defaultValue = "") @Secret String password,
            @RequestParam @Nullable String to,
            HttpServletRequest request,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            people.find(passwords.byLink(token, password))
                    .filter(PersonView::enabled)
                    .ifPresent(it -> sessions.begin(it, request, response));
            redirect.addFlashAttribute("notice", "identity.new-password.done");
            return new ModelAndView("redirect:" + sessions.next(to, request));
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page("identity/new-password", refused)
                    .addObject("holder", person(token))
                    .addObject("token", token)
                    .addObject("to", ReturnPath.checked(to));
        }
    }

    /** Lets a person invited for a firm decline the account and further mails. */
    @PostMapping("/decline")
    String decline(@RequestParam(defaultValue = "") @Secret String token, RedirectAttributes redirect) {
        accounts.decline(token);
        redirect.addFlashAttribute("notice", "identity.decline.done");
        return "redirect:/sign-in";
    }

    @ExceptionHandler
    ModelAndView gone(NotFound gone, HttpServletRequest request) {
        return ExpiredLinkPage.page("identity.link-gone.password")
                .addObject("to", ReturnPath.checked(request.getParameter("to")));
    }

    private PersonView person(String token) {
        return passwords.ofLink(token).orElseThrow(() -> new NotFound("problem.password-link-gone"));
    }
}
