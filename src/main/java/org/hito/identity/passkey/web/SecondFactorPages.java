package org.hito.identity.passkey.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.passkey.Passkeys;
import org.hito.identity.web.ReturnPath;
import org.hito.identity.web.Sessions;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The second sign-in step. After the password, the person uses a passkey, or creates one if it is required and missing. */
@Controller
@RequestMapping(Sessions.SECOND_STEP)
@OpenToFirms
@NotACommand(NotACommand.Reason.SIGN_IN)
class SecondFactorPages {

    private final Sessions sessions;
    private final Passkeys passkeys;
    private final PasskeyForms forms;

    SecondFactorPages(Sessions sessions, Passkeys passkeys, PasskeyForms forms) {
        this.sessions = sessions;
        this.passkeys = passkeys;
        this.forms = forms;
    }

    @GetMapping
    ModelAndView show(@RequestParam @Nullable String to, HttpServletRequest request) {
        return sessions.awaitingSecondFactor(request)
                .map(it -> page(it, to, request))
                .orElseGet(() -> new ModelAndView("redirect:" + ReturnPath.leadingTo("/sign-in", to)));
    }

    @PostMapping
    ModelAndView enter(
            @RequestParam(defaultValue = "") @Verbatim String credential,
            @RequestParam(defaultValue = "") String label,
            @RequestParam @Nullable String to,
            HttpServletRequest request,
            HttpServletResponse response) {
        Optional<PersonView> known = sessions.awaitingSecondFactor(request);
        if (known.isEmpty()) {
            return new ModelAndView("redirect:" + ReturnPath.leadingTo("/sign-in", to));
        }
        PersonView person = known.get();
        boolean right = passkeys.has(person.id())
                ? forms.verify(person, credential, PasskeyForms.Purpose.SIGN_IN, request)
                : sessions.mayCreateSecondFactor(request) && forms.register(person, credential, label, request);
        if (right) {
            sessions.complete(person, request, response);
            return new ModelAndView("redirect:" + ReturnPath.checked(to));
        }
        ModelAndView again = page(person, to, request).addObject("refused", true);
        again.setStatus(HttpStatus.UNAUTHORIZED);
        return again;
    }

    private ModelAndView page(PersonView person, @Nullable String to, HttpServletRequest request) {
        boolean has = passkeys.has(person.id());
        ModelAndView page = new ModelAndView("identity/second-step", "has", has)
                .addObject("to", ReturnPath.checked(to))
                .addObject("name", person.displayName());
        if (has) {
            return forms.withRequestOptions(page, person, PasskeyForms.Purpose.SIGN_IN, request);
        }
        return sessions.mayCreateSecondFactor(request) ? forms.withCreationOptions(page, person, request) : page;
    }
}
