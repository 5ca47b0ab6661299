package org.hito.identity.web;

import org.hito.command.NotACommand;
import org.hito.identity.FieldsRefused;
import org.hito.identity.FirmAccounts;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PasswordChange;
import org.hito.identity.PersonView;
import org.hito.platform.NotFound;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Where a link leads by which a person sets a password once. */
@Controller
@RequestMapping("/new-password")
@OpenToFirms
@NotACommand(NotACommand.Reason.SECRET_LINK)
class NewPasswordPages {

    private final PasswordChange passwords;
    private final FirmAccounts accounts;

    NewPasswordPages(PasswordChange passwords, FirmAccounts accounts) {
        this.passwords = passwords;
        this.accounts = accounts;
    }

    @GetMapping
    String show(@RequestParam(defaultValue = "") String token, Model model) {
        model.addAttribute("holder", person(token));
        model.addAttribute("token", token);
        return "identity/new-password";
    }

    @PostMapping
    ModelAndView set(
            @RequestParam(defaultValue = "") String token,
            @RequestParam(defaultValue = "") String password,
            RedirectAttributes redirect) {
        try {
            passwords.byLink(token, password);
            redirect.addFlashAttribute("notice", "identity.new-password.done");
            return new ModelAndView("redirect:/sign-in");
        } catch (FieldsRefused refused) {
            return Refused.page("identity/new-password", refused)
                    .addObject("holder", person(token))
                    .addObject("token", token);
        }
    }

    /** Whoever was invited for a firm may want no account, nor further mails. */
    @PostMapping("/decline")
    String decline(@RequestParam(defaultValue = "") String token, RedirectAttributes redirect) {
        accounts.decline(token);
        redirect.addFlashAttribute("notice", "identity.decline.done");
        return "redirect:/sign-in";
    }

    @ExceptionHandler
    ModelAndView gone(NotFound gone) {
        return LinkGone.page("identity.link-gone.password");
    }

    private PersonView person(String token) {
        return passwords.ofLink(token).orElseThrow(() -> new NotFound("problem.password-link-gone"));
    }
}
