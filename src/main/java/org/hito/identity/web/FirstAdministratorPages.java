package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.command.NotACommand;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.PersonView;
import org.hito.identity.account.FirstAdministrator;
import org.hito.identity.account.FirstAdministrator.Claim;
import org.hito.platform.Secret;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The page that creates the first administrator of an empty database. It disappears once one exists. */
@Controller
@RequestMapping("/first-administrator")
@NotACommand(NotACommand.Reason.SECRET_LINK)
class FirstAdministratorPages {

    private final FirstAdministrator first;
    private final Sessions sessions;

    FirstAdministratorPages(FirstAdministrator first, Sessions sessions) {
        this.first = first;
        this.sessions = sessions;
    }

    @GetMapping
    String show(Model model) {
        if (!first.isOpen()) {
            throw new NotFound("problem.not-found");
        }
        model.addAttribute("entered", new Claim("", "", "", "", ""));
        return "identity/first-administrator";
    }

    @PostMapping
    ModelAndView make(
            @RequestParam(defaultValue = "") @Secret String token,
            @RequestParam(defaultValue = "") String username,
            @RequestParam(defaultValue = "") String displayName,
            @RequestParam @Nullable String email,
            @RequestParam(defaultValue = "") @Secret String password,
            HttpServletRequest request,
            HttpServletResponse response) {
        try {
            PersonView person =
                    first.create(new Claim(token, username, displayName, email, password), request.getRemoteAddr());
            sessions.begin(person, request, response);
            return new ModelAndView("redirect:/");
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page("identity/first-administrator", refused)
                    .addObject("entered", new Claim(token, username, displayName, email, ""));
        }
    }
}
