package org.hito.identity.provider.web;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.Role;
import org.hito.identity.provider.AdmitNewcomer;
import org.hito.identity.provider.Newcomers;
import org.hito.identity.web.FormErrorPage;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of people who signed in at an identity provider and have no account, for administrators. Auditors may read. */
@Controller
@RequestMapping("/newcomers")
class NewcomerPages {

    private static final String PAGE = "identity/newcomers";

    private final Newcomers newcomers;
    private final Commands commands;

    NewcomerPages(Newcomers newcomers, Commands commands) {
        this.newcomers = newcomers;
        this.commands = commands;
    }

    @GetMapping
    ModelAndView show() {
        return filled(new ModelAndView(PAGE));
    }

    @PostMapping("/{id}/let-in")
    ModelAndView letIn(
            @PathVariable UUID id, @RequestParam(defaultValue = "") Set<Role> roles, RedirectAttributes redirect) {
        try {
            redirect.addFlashAttribute(
                    "letIn", commands.run(AdmitNewcomer.class, Target.of(id), new AdmitNewcomer.GivenRoles(roles)));
            return new ModelAndView("redirect:/newcomers");
        } catch (InvalidAccountData refused) {
            return filled(FormErrorPage.page(PAGE, refused))
                    .addObject("asked", id)
                    .addObject("given", roles);
        }
    }

    private ModelAndView filled(ModelAndView page) {
        List<Newcomers.Newcomer> waiting = newcomers.all();
        return page.addObject("newcomers", waiting)
                .addObject("allRoles", Role.values())
                .addObject(
                        "mayChange", waiting.stream().anyMatch(it -> commands.permits(AdmitNewcomer.class, it.id())));
    }
}
