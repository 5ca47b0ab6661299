package org.hito.identity.passkey.web;

import jakarta.servlet.http.HttpServletRequest;
import org.hito.command.NotACommand;
import org.hito.identity.IdentityCheck;
import org.hito.identity.IdentityChecks;
import org.hito.identity.People;
import org.hito.identity.passkey.Passkeys;
import org.hito.identity.web.ReturnPath;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The page on which a signed-in user re-authenticates with a passkey. */
@Controller
@RequestMapping(Passkeys.CHECK)
@NotACommand(NotACommand.Reason.SIGN_IN)
class PasskeyCheckPages {

    private final IdentityChecks checks;
    private final PasskeyForms forms;
    private final People people;

    PasskeyCheckPages(IdentityChecks checks, PasskeyForms forms, People people) {
        this.checks = checks;
        this.forms = forms;
        this.people = people;
    }

    @GetMapping
    ModelAndView show(@RequestParam @Nullable String to, HttpServletRequest request) {
        ModelAndView page = new ModelAndView("identity/passkey-check", "to", ReturnPath.checked(to));
        return checks.isOffered(IdentityCheck.PASSKEY)
                ? forms.withRequestOptions(page, people.current(), PasskeyForms.Purpose.IDENTITY_CHECK, request)
                : page;
    }

    @PostMapping
    ModelAndView check(
            @RequestParam(defaultValue = "") @Verbatim String credential,
            @RequestParam @Nullable String to,
            HttpServletRequest request) {
        if (forms.verify(people.current(), credential, PasskeyForms.Purpose.IDENTITY_CHECK, request)) {
            checks.pass(ReturnPath.checked(to), IdentityCheck.PASSKEY);
            return new ModelAndView("redirect:" + ReturnPath.checked(to));
        }
        ModelAndView again = show(to, request).addObject("refused", true);
        again.setStatus(HttpStatus.UNPROCESSABLE_CONTENT);
        return again;
    }
}
