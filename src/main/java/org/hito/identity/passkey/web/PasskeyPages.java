package org.hito.identity.passkey.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.UUID;
import org.hito.command.Irreversible;
import org.hito.command.NotACommand;
import org.hito.identity.NewCredentials;
import org.hito.identity.People;
import org.hito.identity.passkey.Passkeys;
import org.hito.identity.web.Sessions;
import org.hito.platform.text.Verbatim;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The current user's passkeys. They are managed only in a browser session, never with an API token. */
@Controller
@NotACommand(NotACommand.Reason.SIGN_IN)
class PasskeyPages {

    private static final String MINE = "redirect:" + Passkeys.PAGE;

    private final Passkeys passkeys;
    private final PasskeyForms forms;
    private final People people;
    private final NewCredentials credentials;

    PasskeyPages(Passkeys passkeys, PasskeyForms forms, People people, NewCredentials credentials) {
        this.passkeys = passkeys;
        this.forms = forms;
        this.people = people;
        this.credentials = credentials;
    }

    @GetMapping("/me/passkeys")
    ModelAndView show(HttpServletRequest request) {
        ModelAndView page = new ModelAndView("identity/passkeys", "passkeys", passkeys.mine())
                .addObject("demanded", passkeys.requiredForCurrentUser())
                .addObject("known", Sessions.supportsPasskeys(request));
        if (!Sessions.supportsPasskeys(request)) {
            return page;
        }
        return credentials
                .confirmation(Passkeys.PAGE)
                .map(it -> page.addObject("identityConfirmation", it))
                .orElseGet(() -> forms.withCreationOptions(page, people.current(), request));
    }

    @PostMapping("/me/passkeys")
    String add(
            @RequestParam(defaultValue = "") @Verbatim String credential,
            @RequestParam(defaultValue = "") String label,
            HttpServletRequest request,
            RedirectAttributes redirect) {
        if (!credentials.mayAdd(Passkeys.PAGE)) {
            redirect.addFlashAttribute("identityProblem", "identity.check.expired");
            return MINE;
        }
        boolean made = forms.register(people.current(), credential, label, request);
        redirect.addFlashAttribute("notice", made ? "identity.passkey.added" : "identity.passkey.refused");
        redirect.addFlashAttribute("noticeTone", made ? "good" : "bad");
        return MINE;
    }

    @PostMapping("/me/passkeys/{id}")
    String rename(@PathVariable UUID id, @RequestParam(defaultValue = "") String label, RedirectAttributes redirect) {
        passkeys.rename(id, label);
        redirect.addFlashAttribute("notice", "identity.passkey.renamed");
        return MINE;
    }

    @PostMapping("/me/passkeys/{id}/remove")
    @Irreversible("confirm.remove-passkey")
    String remove(@PathVariable UUID id, RedirectAttributes redirect) {
        passkeys.remove(id);
        redirect.addFlashAttribute("notice", "identity.passkey.removed");
        return MINE;
    }
}
