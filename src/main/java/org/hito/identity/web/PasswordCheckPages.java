package org.hito.identity.web;

import jakarta.servlet.http.HttpSession;
import org.hito.command.NotACommand;
import org.hito.identity.IdentityCheck;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.NewCredentials;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PasswordConfirmation;
import org.hito.platform.Secret;
import org.hito.platform.idempotency.Idempotency;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Handles the form in which a signed-in user re-enters their password, before adding a passkey or linking an external
 * account.
 */
@Controller
@OpenToFirms
@NotACommand(NotACommand.Reason.SIGN_IN)
class PasswordCheckPages {

    private final PasswordConfirmation passwords;
    private final NewCredentials credentials;

    PasswordCheckPages(PasswordConfirmation passwords, NewCredentials credentials) {
        this.passwords = passwords;
        this.credentials = credentials;
    }

    @PostMapping("/me/password-check")
    String check(
            @RequestParam(defaultValue = "") @Secret String current,
            @RequestParam @Nullable String to,
            HttpSession session,
            RedirectAttributes redirect) {
        try {
            if (!Idempotency.preparing(() -> passwords.matchesCurrentUser(current))) {
                throw passwords.wrongPasswordError();
            }
            credentials.presented(session, IdentityCheck.CheckMethod.PASSWORD);
        } catch (InvalidAccountData refused) {
            redirect.addFlashAttribute(
                    "passwordProblem", refused.errors().get(0).message());
        }
        return "redirect:" + ReturnPath.checked(to);
    }
}
