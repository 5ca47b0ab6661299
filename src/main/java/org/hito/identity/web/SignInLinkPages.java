package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.regex.Pattern;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.SecretToken;
import org.hito.identity.password.SignInLinks;
import org.hito.platform.problem.TooManyRequests;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseCookie;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** Asks for a one-time sign-in link, and signs in with it. */
@Controller
@RequestMapping(SignInLinks.PATH)
@OpenToFirms
@NotACommand(NotACommand.Reason.SIGN_IN)
class SignInLinkPages {

    private static final String COOKIE = "sign_in_browser";
    private static final Pattern SECRET = Pattern.compile("[\\w-]{43}");

    private final SignInLinks links;
    private final Sessions sessions;

    SignInLinkPages(SignInLinks links, Sessions sessions) {
        this.links = links;
        this.sessions = sessions;
    }

    @GetMapping
    ModelAndView show(
            @RequestParam @Nullable String token,
            @RequestParam @Nullable String to,
            @CookieValue(name = COOKIE, defaultValue = "") String browser,
            @Nullable Authentication known) {
        if (token == null) {
            return page(to);
        }
        return links.holder(token, browser)
                .map(it -> page(to).addObject("holder", it).addObject("token", token))
                .orElseGet(() -> known instanceof PersonAuthentication
                        ? new ModelAndView("redirect:" + ReturnPath.checked(to))
                        : invalid(to));
    }

    @PostMapping
    ModelAndView request(
            @RequestParam(defaultValue = "") String username,
            @RequestParam @Nullable String to,
            @CookieValue(name = COOKIE, defaultValue = "") String browser,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (!links.offered() || username.isBlank()) {
            return page(to);
        }
        // An earlier link of this browser stays valid, because its mail may arrive first.
        String secret = SECRET.matcher(browser).matches() ? browser : SecretToken.random();
        try {
            links.request(username, secret, ReturnPath.checked(to), request.getRemoteAddr());
        } catch (TooManyRequests tooManyRequests) {
            response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(tooManyRequests.retryAfter()));
            return error(to, HttpStatus.TOO_MANY_REQUESTS, "identity.sign-in.throttled")
                    .addObject("wait", tooManyRequests.retryAfter())
                    .addObject("username", username);
        }
        ResponseCookie cookie = ResponseCookie.from(COOKIE, secret)
                .path(request.getContextPath() + SignInLinks.PATH)
                .maxAge(SignInLinks.LIFETIME)
                .httpOnly(true)
                .secure(request.isSecure())
                .sameSite("Lax")
                .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
        return new ModelAndView("redirect:" + ReturnPath.leadingTo(SignInLinks.PATH + "?sent=true", to));
    }

    @PostMapping("/confirm")
    ModelAndView signIn(
            @RequestParam(defaultValue = "") @Verbatim String token,
            @RequestParam @Nullable String to,
            @CookieValue(name = COOKIE, defaultValue = "") String browser,
            HttpServletRequest request,
            HttpServletResponse response) {
        PersonView person = links.redeem(token, browser).orElse(null);
        if (person == null) {
            return invalid(to);
        }
        if (sessions.mustCreateSecondFactor(person)) {
            return error(to, HttpStatus.FORBIDDEN, "identity.sign-in-link.passkey-first");
        }
        sessions.beginByMailedLink(person, request, response);
        return new ModelAndView("redirect:" + sessions.next(to, request));
    }

    private ModelAndView invalid(@Nullable String to) {
        return error(to, HttpStatus.NOT_FOUND, "identity.sign-in-link.invalid");
    }

    private ModelAndView error(@Nullable String to, HttpStatus status, String message) {
        ModelAndView page = page(to).addObject("error", message);
        page.setStatus(status);
        return page;
    }

    private ModelAndView page(@Nullable String to) {
        return new ModelAndView("identity/sign-in-link", "to", ReturnPath.checked(to))
                .addObject("offered", links.offered());
    }
}
