package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.identity.DemoProfile;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.account.DemoPeople;
import org.hito.identity.account.FirstAdministrator;
import org.hito.identity.password.SignInLinks;
import org.hito.identity.signin.ExternalSignIns;
import org.hito.identity.signin.SignIn;
import org.hito.platform.problem.TooManyRequests;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Sign-in and sign-out in the browser. */
@Controller
@OpenToFirms
@NotACommand(NotACommand.Reason.SIGN_IN)
class SignInPages {

    private final SignIn signIn;
    private final Sessions sessions;
    private final DemoProfile demo;
    private final FirstAdministrator first;
    private final ExternalSignIns externalSignIns;
    private final SignInLinks links;

    SignInPages(
            SignIn signIn,
            Sessions sessions,
            DemoProfile demo,
            FirstAdministrator first,
            ExternalSignIns externalSignIns,
            SignInLinks links) {
        this.signIn = signIn;
        this.sessions = sessions;
        this.demo = demo;
        this.first = first;
        this.externalSignIns = externalSignIns;
        this.links = links;
    }

    @GetMapping("/sign-in")
    String show(
            @RequestParam @Nullable String to,
            @RequestParam @Nullable String other,
            @RequestParam @Nullable String out,
            @Nullable Authentication known,
            HttpServletRequest request,
            Model model) {
        if (known instanceof PersonAuthentication) {
            return "redirect:" + ReturnPath.checked(to);
        }
        if (other == null && sessions.awaitingSecondFactor(request).isPresent()) {
            return "redirect:" + sessions.next(to, request);
        }
        model.addAttribute("goesOn", externalSignIns.signOutLink(out).orElse(null));
        return page(to, "", null, model);
    }

    @PostMapping("/sign-in")
    String enter(
            @RequestParam(defaultValue = "") String username,
            @RequestParam(defaultValue = "") @Verbatim String password,
            @RequestParam @Nullable String to,
            HttpServletRequest request,
            HttpServletResponse response,
            Model model) {
        try {
            Optional<PersonView> person = signIn.byPassword(username, password, request.getRemoteAddr());
            if (person.isPresent()) {
                return begin(person.get(), to, request, response);
            }
            response.setStatus(HttpStatus.UNAUTHORIZED.value());
            return page(to, username, "identity.sign-in.wrong", model);
        } catch (TooManyRequests tooManyRequests) {
            response.setStatus(HttpStatus.TOO_MANY_REQUESTS.value());
            response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(tooManyRequests.retryAfter()));
            model.addAttribute("wait", tooManyRequests.retryAfter());
            return page(to, username, "identity.sign-in.throttled", model);
        }
    }

    @PostMapping("/sign-in/demo")
    String enterDemo(
            @RequestParam(defaultValue = "") String username,
            @RequestParam @Nullable String to,
            HttpServletRequest request,
            HttpServletResponse response) {
        // Demo mode lets anyone sign in as any demo person, without a passkey.
        sessions.enter(signIn.asDemoPerson(username), null, null, request, response);
        return "redirect:" + ReturnPath.checked(to);
    }

    @PostMapping("/sign-out")
    String leave(HttpServletRequest request, HttpServletResponse response) {
        signIn.recordSignOut();
        String provider = sessions.provider(request);
        sessions.end(request, response);
        return provider == null ? "redirect:/sign-in?out" : "redirect:/sign-in?out=" + provider;
    }

    private String begin(
            PersonView person, @Nullable String to, HttpServletRequest request, HttpServletResponse response) {
        sessions.begin(person, request, response);
        return "redirect:" + sessions.next(to, request);
    }

    private String page(@Nullable String to, String username, @Nullable String error, Model model) {
        model.addAttribute("to", ReturnPath.checked(to));
        model.addAttribute("username", username);
        model.addAttribute("error", error);
        model.addAttribute("linkOffered", links.offered());
        model.addAttribute("forgotten", ReturnPath.leadingTo("/forgotten-password", to));
        model.addAttribute("firstIsOpen", first.isOpen());
        model.addAttribute("others", externalSignIns.offered(ReturnPath.checked(to)));
        model.addAttribute("demoPeople", demo.on() ? DemoPeople.all() : List.of());
        return "identity/sign-in";
    }
}
