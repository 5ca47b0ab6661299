package org.hito.identity.invitation.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.OpenToFirms;
import org.hito.identity.invitation.AcceptInvitation;
import org.hito.identity.invitation.Invitation;
import org.hito.identity.provider.web.JoinAccount;
import org.hito.identity.web.ExpiredLinkPage;
import org.hito.identity.web.FormErrorPage;
import org.hito.identity.web.Sessions;
import org.hito.platform.PersonPrincipal;
import org.hito.platform.Secret;
import org.hito.platform.problem.NotFound;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The page behind an invitation link. The person sets a password or links an external account, and is signed in. */
@Controller
@RequestMapping("/invitation")
@OpenToFirms
@NotACommand(value = NotACommand.Reason.SECRET_LINK, api = "POST /api/invitations/taken-up")
class AcceptInvitationPages {

    private static final String VIEW = "identity/invitation";

    private final AcceptInvitation acceptInvitation;
    private final JoinAccount joinAccount;
    private final Sessions sessions;

    AcceptInvitationPages(AcceptInvitation acceptInvitation, JoinAccount joinAccount, Sessions sessions) {
        this.acceptInvitation = acceptInvitation;
        this.joinAccount = joinAccount;
        this.sessions = sessions;
    }

    @GetMapping
    ModelAndView show(@RequestParam(defaultValue = "") String token, HttpServletRequest request) {
        return filled(new ModelAndView(VIEW), token, request);
    }

    @PostMapping
    ModelAndView take(
            @RequestParam(defaultValue = "") @Secret String token,
            @RequestParam(defaultValue = "") @Secret String password,
            HttpServletRequest request,
            HttpServletResponse response) {
        try {
            sessions.begin(acceptInvitation.byPassword(token, password), request, response);
            return new ModelAndView("redirect:/");
        } catch (InvalidAccountData refused) {
            return filled(FormErrorPage.page(VIEW, refused), token, request);
        }
    }

    /** Handles a link that is no longer valid. A person who accepted it and reopens it in the same browser is still signed in. */
    @ExceptionHandler
    ModelAndView gone(NotFound gone, HttpServletRequest request) {
        String token = Objects.requireNonNullElse(request.getParameter("token"), "");
        Invitation ended = acceptInvitation.ended(token).orElse(null);
        if (ended == null) {
            return ExpiredLinkPage.page("problem.invitation-gone");
        }
        return ended.state() == Invitation.State.TAKEN_UP && isSignedIn(ended.person(), request)
                ? new ModelAndView("redirect:/")
                : ExpiredLinkPage.page("identity.link-gone.invitation." + ended.state(), ended.by());
    }

    private static boolean isSignedIn(UUID person, HttpServletRequest request) {
        return request.getUserPrincipal() instanceof Authentication session
                && session.getPrincipal() instanceof PersonPrincipal known
                && known.personId().equals(person);
    }

    private ModelAndView filled(ModelAndView page, String token, HttpServletRequest request) {
        Invitation invitation = acceptInvitation.of(token);
        return page.addObject("invitation", invitation)
                .addObject("others", joinAccount.providerLinks(invitation.person(), request))
                .addObject("token", token);
    }
}
