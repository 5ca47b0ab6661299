package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.organisation.activity.OrganisationActivities;
import org.hito.organisation.contact.web.ContactCards;
import org.hito.organisation.overview.FirmProfile;
import org.hito.organisation.overview.FirmProfiles;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource.Line;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.AsOfTime;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.teamwork.Todos;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of one organisation: its contacts, to-dos and timeline. */
@Controller
@RequestMapping("/actors/{id}")
class FirmPage {

    /**
     * @param after the cursor of the timeline
     * @param gave the cursor of the contributions, of which the timeline holds one page; {@code got} is that of the services
     */
    record TimelineQuery(
            @Nullable TimelineKind kind,
            @Nullable String after,
            @Nullable String gave,
            @Nullable String got) {}

    private final Organisations organisations;
    private final FirmProfiles profiles;
    private final ContributionsAndServices contributionsAndServices;
    private final ContactCards contacts;
    private final Todos todos;
    private final OrganisationActivities activities;
    private final Commands commands;
    private final MessageSource messages;
    private final CommunityCalendar calendar;
    private final FirmInitiativesSection initiatives;

    FirmPage(
            Organisations organisations,
            FirmProfiles profiles,
            ContributionsAndServices contributionsAndServices,
            ContactCards contacts,
            Todos todos,
            OrganisationActivities activities,
            Commands commands,
            MessageSource messages,
            CommunityCalendar calendar,
            FirmInitiativesSection initiatives) {
        this.organisations = organisations;
        this.profiles = profiles;
        this.contributionsAndServices = contributionsAndServices;
        this.contacts = contacts;
        this.todos = todos;
        this.activities = activities;
        this.commands = commands;
        this.messages = messages;
        this.calendar = calendar;
        this.initiatives = initiatives;
    }

    @GetMapping
    String page(@PathVariable String id, @ModelAttribute TimelineQuery query, Model model, RedirectAttributes flash) {
        Organisation organisation = find(id);
        Optional<UUID> survivor = organisations.mergedInto(organisation.id());
        if (survivor.isPresent()) {
            flash.addFlashAttribute("notice", "actor.merge.led");
            return "redirect:/actors/" + survivor.get();
        }
        model.addAttribute("organisation", organisation);
        model.addAttribute("who", who(organisation));
        model.addAttribute("contacts", contacts.of(organisation).orElse(null));
        model.addAttribute("todos", todos.openAbout(organisation.id()));
        model.addAttribute("today", calendar.today());
        model.addAttribute("signs", profiles.signs(organisation));
        model.addAttribute("activity", activities.of(organisation));
        // Duplicates are listed for merging, which is impossible on a past date.
        model.addAttribute("similar", AsOfTime.read() == null ? organisations.similar(organisation) : List.of());
        model.addAttribute("kept", commands.permits(RegisterOrganisation.class, None.NONE));
        addTimeline(organisation, query, model);
        initiatives.addTo(model, organisation);
        return "organisation/organisation";
    }

    private void addTimeline(Organisation organisation, TimelineQuery query, Model model) {
        PageOf<Line> given = contributionsAndServices.contributions(organisation.id(), query.gave());
        PageOf<Line> received = contributionsAndServices.receivedServices(organisation.id(), query.got());
        FirmProfile profile = profiles.of(organisation, contributionsAndServices.sections(given, received));
        model.addAttribute("profile", profile);
        model.addAttribute("timeline", profile.page(query.kind(), query.after()));
        model.addAttribute("funder", !given.items().isEmpty());
        model.addAttribute("olderContributions", given.next());
        model.addAttribute("olderServices", received.next());
    }

    /** Its tax id, kind and municipality, in one line. */
    private String who(Organisation it) {
        Locale locale = LocaleContextHolder.getLocale();
        return Stream.of(
                        it.taxId() == null ? "" : messages.getMessage("actor.tax-id", null, locale) + " " + it.taxId(),
                        it.kind() == null
                                ? messages.getMessage("actor.kind.unknown", null, locale)
                                : messages.getMessage("ActorKind." + it.kind(), null, locale),
                        it.size() == null ? "" : messages.getMessage("FirmSize." + it.size(), null, locale),
                        it.anchor() ? messages.getMessage("actor.anchor", null, locale) : "",
                        Objects.requireNonNullElse(it.municipality(), ""))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private Organisation find(String id) {
        return organisations.get(Ids.of(id, "problem.actor-not-found"));
    }
}
