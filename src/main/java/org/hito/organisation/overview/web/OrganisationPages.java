package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.initiative.Initiative;
import org.hito.organisation.activity.OrganisationActivities;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.web.EnrolmentViews;
import org.hito.organisation.overview.Glances;
import org.hito.organisation.register.AboutOrganisation.Line;
import org.hito.organisation.register.AboutOrganisation.Topic;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterFilter;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.organisation.register.web.AskedActors;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The list of organisations, and the page of one organisation. */
@Controller
@RequestMapping("/actors")
class OrganisationPages {

    private final Organisations organisations;
    private final GivenAndReceived givenAndReceived;
    private final Contacts contacts;
    private final Enrolments enrolments;
    private final EnrolmentViews enrolmentViews;
    private final Glances glances;
    private final MessageSource messages;
    private final Commands commands;
    private final OrganisationActivities activities;

    OrganisationPages(
            Organisations organisations,
            GivenAndReceived givenAndReceived,
            Contacts contacts,
            Enrolments enrolments,
            EnrolmentViews enrolmentViews,
            Glances glances,
            MessageSource messages,
            Commands commands,
            OrganisationActivities activities) {
        this.organisations = organisations;
        this.givenAndReceived = givenAndReceived;
        this.contacts = contacts;
        this.enrolments = enrolments;
        this.enrolmentViews = enrolmentViews;
        this.glances = glances;
        this.messages = messages;
        this.commands = commands;
        this.activities = activities;
    }

    @GetMapping
    String list(
            @ModelAttribute AskedActors asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        RegisterFilter filter = asked.filter();
        Organisations.Choices choices = organisations.choices(filter.initiative(), called);
        Optional<String> chosen = choices.initiatives().withTheOnly("/actors");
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
        return "actor/organisations";
    }

    /** @param gave where the list of contributions goes on, {@code got} that of services */
    @GetMapping("/{id}")
    String organisation(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String gave,
            @RequestParam(required = false) @Nullable String got,
            Model model,
            RedirectAttributes flash) {
        Organisation organisation = find(id);
        Optional<UUID> survivor = organisations.mergedInto(organisation.id());
        if (survivor.isPresent()) {
            flash.addFlashAttribute("notice", "actor.merge.led");
            return "redirect:/actors/" + survivor.get();
        }
        model.addAttribute("organisation", organisation);
        List<Initiative> initiatives = organisations.initiatives(organisation);
        PageOf<Line> given = givenAndReceived.gave(organisation.id(), gave);
        PageOf<Line> received = givenAndReceived.got(organisation.id(), got);
        model.addAttribute("glance", glances.of(organisation, givenAndReceived.sections(given, received)));
        model.addAttribute("funder", !given.items().isEmpty());
        model.addAttribute("signs", glances.signs(organisation));
        model.addAttribute("who", who(organisation));
        model.addAttribute("activity", activities.of(organisation));
        model.addAttribute(
                "goesOn", Map.of(Topic.GAVE.name(), goesOn("gave", given), Topic.GOT.name(), goesOn("got", received)));
        // they are there to be merged, which nobody does on an earlier day
        model.addAttribute("similar", PastMoment.read() == null ? organisations.similar(organisation) : List.of());
        model.addAttribute("kept", commands.permits(RegisterOrganisation.class, None.NONE));
        model.addAttribute("contactsSeen", contacts.seen(organisation));
        List<Enrolment> enrolled = enrolments.ofFirm(organisation.id());
        model.addAttribute(
                "enrolments", enrolled.stream().map(enrolmentViews::view).toList());
        model.addAttribute(
                "initiatives",
                initiatives.stream()
                        .filter(it -> enrolled.stream()
                                .noneMatch(of -> of.initiative().equals(it.id())))
                        .toList());
        model.addAttribute(
                "identity",
                enrolmentViews.named(enrolments.identity(organisation.id()).orElse(null)));
        return "actor/organisation";
    }

    private static String[] goesOn(String parameter, PageOf<?> page) {
        return new @Nullable String[] {parameter, page.next()};
    }

    /** What it is and where, in one line. */
    private String who(Organisation it) {
        Locale locale = LocaleContextHolder.getLocale();
        return Stream.of(
                        it.kind() == null
                                ? messages.getMessage("actor.kind.unknown", null, locale)
                                : messages.getMessage("ActorKind." + it.kind(), null, locale),
                        it.size() == null ? "" : messages.getMessage("FirmSize." + it.size(), null, locale),
                        it.anchor() ? messages.getMessage("actor.anchor", null, locale) : "",
                        Objects.requireNonNullElse(it.municipality(), ""))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private Organisation find(String id) {
        return organisations.get(Ids.of(id, "problem.actor-not-found"));
    }
}
