package org.hito.identity.provider.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.Serial;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.IdentityChecks;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.provider.ExternalSignIn;
import org.hito.identity.provider.IdentityProviders;
import org.hito.identity.provider.ProviderReauthentication;
import org.hito.identity.provider.VerifiedAccount;
import org.hito.identity.signin.SignIn;
import org.hito.identity.web.ReturnPath;
import org.hito.identity.web.Sessions;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.view.RedirectView;

/**
 * Redirects to an identity provider and handles its callback. Pages use links rather than forms, because the content
 * security policy allows only local form targets. State and PKCE ensure that the returning browser is the one that started.
 */
@Controller
@OpenToFirms
@ConditionalOnOAuth2ClientRegistrationProperties
class ProviderPages {

    static final String WAY = "/sign-in/with";

    private static final Logger LOG = LoggerFactory.getLogger(ProviderPages.class);
    private static final String BEGUN = ProviderPages.class.getName();

    /** How long an anonymous user may take at the provider. */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private final OpenIdExchange exchange;
    private final JoinAccount joinAccount;
    private final ExternalSignIn externalSignIn;
    private final IdentityProviders identityProviders;
    private final ProviderSignInErrorPage providerSignInErrorPage;
    private final SignIn signIn;
    private final Sessions sessions;
    private final CurrentUser currentUser;
    private final ProviderReauthentication providerReauthentication;
    private final IdentityChecks checks;

    ProviderPages(
            OpenIdExchange exchange,
            JoinAccount joinAccount,
            ExternalSignIn externalSignIn,
            IdentityProviders identityProviders,
            ProviderSignInErrorPage providerSignInErrorPage,
            SignIn signIn,
            Sessions sessions,
            CurrentUser currentUser,
            ProviderReauthentication providerReauthentication,
            IdentityChecks checks) {
        this.exchange = exchange;
        this.joinAccount = joinAccount;
        this.externalSignIn = externalSignIn;
        this.identityProviders = identityProviders;
        this.providerSignInErrorPage = providerSignInErrorPage;
        this.signIn = signIn;
        this.sessions = sessions;
        this.currentUser = currentUser;
        this.providerReauthentication = providerReauthentication;
        this.checks = checks;
    }

    /**
     * @param joining the person to whom the account is linked, or null for a plain sign-in
     * @param check whether a signed-in person is proving their identity again
     */
    private record Begun(
            String provider,
            OpenIdExchange.Question question,
            String to,
            @Nullable UUID joining,
            boolean check) implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    @GetMapping(WAY + "/{provider}")
    ModelAndView begin(
            @PathVariable String provider,
            @RequestParam @Nullable String to,
            @RequestParam @Nullable String join,
            @RequestParam(defaultValue = "false") boolean other,
            @RequestParam(defaultValue = "false") boolean fresh,
            HttpServletRequest request) {
        Optional<UUID> person = joinAccount.person(join, request);
        if (join != null && person.isEmpty()) {
            return providerSignInErrorPage.page("expired", provider);
        }
        OpenIdExchange.Question question;
        try {
            question = exchange.authorize(provider, other, fresh, request);
        } catch (IllegalArgumentException | IllegalStateException away) {
            LOG.warn("Sign-in provider {} is unavailable: {}", identityProviders.name(provider), away.getMessage());
            return providerSignInErrorPage.page("away", provider).addObject("to", ReturnPath.checked(to));
        }
        HttpSession session = request.getSession();
        if (session.isNew()) {
            session.setMaxInactiveInterval((int) PATIENCE.toSeconds());
        }
        session.setAttribute(
                BEGUN,
                new Begun(
                        provider,
                        question,
                        ReturnPath.checked(to),
                        person.orElse(null),
                        fresh && currentUser.get().person() != null));
        return externalRedirect(question.address());
    }

    @GetMapping("/login/oauth2/code/{provider}")
    ModelAndView end(
            @PathVariable String provider,
            @RequestParam Map<String, String> said,
            HttpServletRequest request,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        identityProviders.require(provider);
        HttpSession session = request.getSession(false);
        if (session == null
                || !(session.getAttribute(BEGUN) instanceof Begun begun)
                || !begun.provider.equals(provider)) {
            return providerSignInErrorPage.page("expired", provider);
        }
        session.removeAttribute(BEGUN);
        VerifiedAccount account;
        try {
            account = exchange.verify(provider, begun.question, said);
        } catch (OAuth2AuthenticationException refused) {
            return refused(provider, refused, request).addObject("to", begun.to);
        }
        if (begun.check) {
            return check(account, begun.to, redirect);
        }
        return begun.joining == null
                ? enter(account, begun.to, request, response)
                : join(begun.joining, account, request, response, redirect);
    }

    /** Ends the session at the provider, so that the next user of the computer cannot sign in with it. */
    @GetMapping(WAY + "/{provider}/leave")
    ModelAndView leave(@PathVariable String provider) {
        return exchange.logoutUri(provider)
                .map(it -> externalRedirect(it.toString()))
                .orElseGet(() -> new ModelAndView("redirect:/sign-in"));
    }

    private ModelAndView enter(
            VerifiedAccount account, String to, HttpServletRequest request, HttpServletResponse response) {
        Optional<PersonView> person = externalSignIn.of(account);
        if (person.isEmpty()) {
            return providerSignInErrorPage.newcomer(account).addObject("to", to);
        }
        if (!person.get().enabled()) {
            return providerSignInErrorPage.page("closed", account.provider()).addObject("to", to);
        }
        begin(person.get(), account.provider(), request, response);
        return new ModelAndView("redirect:" + sessions.next(to, request));
    }

    private ModelAndView check(VerifiedAccount account, String to, RedirectAttributes redirect) {
        providerReauthentication
                .problem(currentUser.person(), account)
                .ifPresentOrElse(
                        problem -> redirect.addFlashAttribute("identityProblem", problem),
                        () -> checks.pass(to, providerReauthentication.check(account.provider())));
        return new ModelAndView("redirect:" + to);
    }

    private ModelAndView join(
            UUID id,
            VerifiedAccount account,
            HttpServletRequest request,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        boolean itself = id.equals(currentUser.get().person());
        PersonView person;
        try {
            person = externalSignIn.link(id, account);
        } catch (StateConflict taken) {
            return providerSignInErrorPage.page("taken", account.provider());
        }
        if (itself) {
            redirect.addFlashAttribute("notice", "identity.elsewhere.joined");
            return new ModelAndView("redirect:/me/accounts");
        }
        begin(person, account.provider(), request, response);
        return new ModelAndView("redirect:" + ReturnPath.HOME);
    }

    private void begin(PersonView person, String provider, HttpServletRequest request, HttpServletResponse response) {
        String goesOn = exchange.logoutUri(provider).isPresent() ? provider : null;
        sessions.begin(person, new Sessions.Elsewhere(identityProviders.name(provider), goesOn), request, response);
    }

    private ModelAndView refused(String provider, OAuth2AuthenticationException refused, HttpServletRequest request) {
        String error = refused.getError().getErrorCode();
        if (error.equals("access_denied")) {
            return providerSignInErrorPage.page("cancelled", provider);
        }
        LOG.warn("Sign-in through provider {} failed: {}", identityProviders.name(provider), refused.getError());
        signIn.recordProviderFailure(request.getRemoteAddr());
        return providerSignInErrorPage.page("refused", provider);
    }

    private static ModelAndView externalRedirect(String address) {
        RedirectView there = new RedirectView(address);
        there.setExpandUriTemplateVariables(false);
        there.setExposeModelAttributes(false);
        return new ModelAndView(there);
    }
}
