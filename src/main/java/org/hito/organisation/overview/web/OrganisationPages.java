package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Optional;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.organisation.register.web.OrganisationQuery;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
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
    private final Lists lists;

    OrganisationPages(Organisations organisations, Commands commands, Lists lists) {
        this.organisations = organisations;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping
    String list(
            @ModelAttribute OrganisationQuery asked,
            @RequestParam(required = false) @Nullable String called,
            Model model) {
        OrganisationFilter filter = asked.filter();
        Organisations.Choices choices = organisations.choices(filter.initiative(), called);
        Optional<String> chosen = choices.initiatives().urlOfSingleMatch("/actors");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        RecordList<Organisation> list = organisations
                .source(filter)
                .map(it -> lists.of("organisations", it))
                .orElseGet(() -> lists.of("organisations", List.of()));
        columns(list);
        filters(list, choices, filter.municipality());
        // The directory has export routes of its own, whose files can be imported again.
        list.withoutExport()
                .caption("actor.register.title")
                .empty("building", "actor.register.none", "actor.register.none.text")
                .addTo(model);
        model.addAttribute("asked", asked.query());
        model.addAttribute("kept", commands.permits(RegisterOrganisation.class, None.NONE));
        return "organisation/organisations";
    }

    private static void columns(RecordList<Organisation> list) {
        list.text("name", Organisation::name)
                .heading("actor.name")
                .sql("name_key")
                .link(it -> "/actors/" + it.id())
                .note(it -> it.anchor() ? ListExport.text("actor.anchor") : null);
        list.text("taxId", Organisation::taxId)
                .heading("actor.tax-id")
                .sql("tax_id")
                .ifAbsent("actor.unknown");
        list.label("kind", ActorKind.class, Organisation::kind)
                .heading("actor.kind")
                .sql("kind")
                .ifAbsent("actor.kind.unknown");
        list.label("size", FirmSize.class, Organisation::size)
                .heading("actor.size")
                .sql("size");
        list.text("municipality", Organisation::municipality).sql("municipality");
    }

    private static void filters(RecordList<?> list, Organisations.Choices choices, String municipality) {
        List<PageFilter.Option> municipalities = choices.municipalities().stream()
                .map(it -> new PageFilter.Option(it.equalsIgnoreCase(municipality) ? municipality : it, it))
                .toList();
        list.filter(PageFilter.search("q", "actor.register.search"))
                .filter(PageFilter.select("kind", "actor.kind", ActorKind.values(), "ActorKind"))
                .filter(PageFilter.select("size", "actor.size", FirmSize.values(), "FirmSize"))
                .filter(PageFilter.select("municipality", "actor.municipality", municipalities))
                .filter(PageFilter.hidden("taxId"));
        choices.initiatives().addTo(list);
    }
}
