package org.hito.identity.web;

import jakarta.servlet.http.HttpSession;
import org.hito.command.Commands;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.OpenToFirms;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.password.ChangeOwnPassword;
import org.hito.identity.person.FirmOfPerson;
import org.hito.identity.signin.ExternalSignIns;
import org.hito.platform.Secret;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The current user's profile page and password change. */
@Controller
@RequestMapping("/me")
@OpenToFirms
class MePages {

    private final People people;
    private final ObjectProvider<SeatsOfPerson> seats;
    private final FirmOfPerson firms;
    private final ExternalSignIns externalSignIns;
    private final Commands commands;

    MePages(
            People people,
            ObjectProvider<SeatsOfPerson> seats,
            FirmOfPerson firms,
            ExternalSignIns externalSignIns,
            Commands commands) {
        this.people = people;
        this.seats = seats;
        this.firms = firms;
        this.externalSignIns = externalSignIns;
        this.commands = commands;
    }

    @GetMapping
    ModelAndView show() {
        return filled(new ModelAndView("identity/me"));
    }

    /** Redirects to the profile if the user reloads the form's response or switches its language. */
    @GetMapping("/password")
    String back() {
        return "redirect:/me";
    }

    @PostMapping("/password")
    ModelAndView changePassword(
            @RequestParam(defaultValue = "") @Secret String current,
            @RequestParam(defaultValue = "") @Secret String password,
            HttpSession session,
            RedirectAttributes redirect) {
        try {
            commands.run(
                    ChangeOwnPassword.class,
                    ChangeOwnPassword.inSession(session.getId()),
                    new ChangeOwnPassword.Change(current, password));
            redirect.addFlashAttribute("notice", "identity.me.password-changed");
            return new ModelAndView("redirect:/me");
        } catch (InvalidAccountData refused) {
            return filled(FormErrorPage.page("identity/me", refused));
        }
    }

    private ModelAndView filled(ModelAndView page) {
        PersonView person = people.current();
        return page.addObject("me", person)
                .addObject("firm", firms.of(person))
                .addObject("others", externalSignIns.offered(ReturnPath.HOME))
                .addObject(
                        "seats",
                        seats.stream()
                                .flatMap(it -> it.seatsOf(person.id()).stream())
                                .toList());
    }
}
