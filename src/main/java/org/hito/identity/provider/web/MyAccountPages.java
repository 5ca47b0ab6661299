package org.hito.identity.provider.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.hito.identity.NewCredentials;
import org.hito.identity.OpenToFirms;
import org.hito.identity.provider.IdentityProviders;
import org.hito.identity.provider.MyAccounts;
import org.hito.platform.CurrentUser;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page of the current user's linked accounts at identity providers. */
@Controller
@RequestMapping("/me/accounts")
@OpenToFirms
class MyAccountPages {

    private final MyAccounts accounts;
    private final JoinAccount joinAccount;
    private final CurrentUser currentUser;
    private final NewCredentials credentials;
    private final IdentityProviders identityProviders;

    MyAccountPages(
            MyAccounts accounts,
            JoinAccount joinAccount,
            CurrentUser currentUser,
            NewCredentials credentials,
            IdentityProviders identityProviders) {
        this.accounts = accounts;
        this.joinAccount = joinAccount;
        this.currentUser = currentUser;
        this.credentials = credentials;
        this.identityProviders = identityProviders;
    }

    @GetMapping
    String show(HttpServletRequest request, Model model) {
        model.addAttribute("accounts", accounts.mine());
        var confirmation = credentials
                .confirmation(MyAccounts.PAGE)
                .filter(it -> !identityProviders.names().isEmpty());
        model.addAttribute("identityConfirmation", confirmation.orElse(null));
        model.addAttribute(
                "ways",
                confirmation.isPresent() ? List.of() : joinAccount.providerLinks(currentUser.person(), request));
        return "identity/my-accounts";
    }
}
