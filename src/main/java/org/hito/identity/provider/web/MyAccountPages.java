package org.hito.identity.provider.web;

import jakarta.servlet.http.HttpServletRequest;
import org.hito.identity.OpenToFirms;
import org.hito.identity.provider.MyAccounts;
import org.hito.platform.CurrentActor;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/** By which accounts elsewhere I sign in. */
@Controller
@RequestMapping("/me/accounts")
@OpenToFirms
class MyAccountPages {

    private final MyAccounts accounts;
    private final JoinAccount joining;
    private final CurrentActor currentActor;

    MyAccountPages(MyAccounts accounts, JoinAccount joining, CurrentActor currentActor) {
        this.accounts = accounts;
        this.joining = joining;
        this.currentActor = currentActor;
    }

    @GetMapping
    String show(HttpServletRequest request, Model model) {
        model.addAttribute("accounts", accounts.mine());
        model.addAttribute("ways", joining.ways(currentActor.person(), request));
        return "identity/my-accounts";
    }
}
