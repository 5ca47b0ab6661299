package org.hito.organisation.overview.web;

import java.util.Optional;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.organisation.register.web.OrganisationQuery;
import org.hito.platform.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of organisations. */
@Controller
@RequestMapping("/actors")
class OrganisationPages {

    private final Organisations organisations;
    private final Commands commands;

    OrganisationPages(Organisations organisations, Commands commands) {
        this.organisations = organisations;
        this.commands = commands;
    }

    @GetMapping
    String list(
            @ModelAttribute OrganisationQuery asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        OrganisationFilter filter = asked.filter();
        Organisations.Choices choices = organisations.choices(filter.initiative(), called);
        Optional<String> chosen = choices.initiatives().urlOfSingleMatch("/actors");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        model.addAttribute("page", organisations.page(filter, after, PageLimit.DEFAULT));
        model.addAttribute("filter", filter);
        model.addAttribute("asked", asked.query());
        model.addAttribute("more", asked.more() || called != null && !called.isBlank());
        model.addAttribute("kinds", ActorKind.values());
        model.addAttribute("sizes", FirmSize.values());
        model.addAttribute("choices", choices);
        model.addAttribute("kept", commands.permits(RegisterOrganisation.class, None.NONE));
        return "organisation/organisations";
    }
}
