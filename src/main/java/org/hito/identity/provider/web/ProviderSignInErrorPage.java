package org.hito.identity.provider.web;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.provider.IdentityProviders;
import org.hito.identity.provider.VerifiedAccount;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;

/** Builds the page that explains why a sign-in through an identity provider failed and what to do. */
@Component
class ProviderSignInErrorPage {

    private static final int ASKED = 3;

    /** The HTTP status by reason, which is also the prefix of its texts. */
    private static final Map<String, HttpStatus> REASONS = Map.of(
            "away", HttpStatus.SERVICE_UNAVAILABLE,
            "cancelled", HttpStatus.OK,
            "closed", HttpStatus.FORBIDDEN,
            "expired", HttpStatus.BAD_REQUEST,
            "newcomer", HttpStatus.FORBIDDEN,
            "refused", HttpStatus.FORBIDDEN,
            "taken", HttpStatus.CONFLICT);

    /** The reasons for which signing in with another account may help. */
    private static final Set<String> OTHERS_HELP = Set.of("closed", "newcomer");

    private final People people;
    private final IdentityProviders identityProviders;

    ProviderSignInErrorPage(People people, IdentityProviders identityProviders) {
        this.people = people;
        this.identityProviders = identityProviders;
    }

    ModelAndView page(String reason, String provider) {
        ModelAndView page = new ModelAndView("identity/turned-away");
        page.setStatus(REASONS.get(reason));
        return page.addObject("reason", reason)
                .addObject("provider", identityProviders.name(provider))
                .addObject("account", "")
                .addObject("ask", List.of())
                .addObject(
                        "other",
                        OTHERS_HELP.contains(reason) ? ProviderPages.WAY + "/" + provider + "?other=true" : null);
    }

    /** The page for a user who has no Hito account. It names the administrators to contact. */
    ModelAndView newcomer(VerifiedAccount account) {
        return page("newcomer", account.provider())
                .addObject("account", account.label())
                .addObject(
                        "ask",
                        people.withRole(Role.ADMINISTRATOR).stream()
                                .limit(ASKED)
                                .map(PersonView::displayName)
                                .toList());
    }
}
