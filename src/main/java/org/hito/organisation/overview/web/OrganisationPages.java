package org.hito.organisation.overview.web;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.web.EnrolmentViews;
import org.hito.organisation.funding.Contribution;
import org.hito.organisation.overview.Glances;
import org.hito.organisation.register.AboutOrganisation.Line;
import org.hito.organisation.register.AboutOrganisation.Topic;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.KeepActors;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterFilter;
import org.hito.organisation.register.web.AskedActors;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.PastMoment;
import org.hito.platform.TaxId;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.hito.workflow.task.StartFormPage.Around.Warning;
import org.hito.workflow.task.TaskForms.Handed;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The register of organisations: who is in it, one of them with its initiatives, and the form that keeps it. */
@Controller
@RequestMapping("/actors")
class OrganisationPages {

    private final Organisations organisations;
    private final KeepActors keep;
    private final GivenAndReceived givenAndReceived;
    private final Contacts contacts;
    private final Enrolments enrolments;
    private final EnrolmentViews enrolmentViews;
    private final Glances glances;
    private final StartFormPage page;
    private final MessageSource messages;

    OrganisationPages(
            Organisations organisations,
            KeepActors keep,
            GivenAndReceived givenAndReceived,
            Contacts contacts,
            Enrolments enrolments,
            EnrolmentViews enrolmentViews,
            Glances glances,
            StartFormPage page,
            MessageSource messages) {
        this.organisations = organisations;
        this.keep = keep;
        this.givenAndReceived = givenAndReceived;
        this.contacts = contacts;
        this.enrolments = enrolments;
        this.enrolmentViews = enrolmentViews;
        this.glances = glances;
        this.page = page;
        this.messages = messages;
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
        model.addAttribute("kept", organisations.kept());
        return "actor/organisations";
    }

    @GetMapping("/new")
    String blank(Model model) {
        return page.blank(registering(), keep.handed(), model);
    }

    @PostMapping("/new")
    String register(NativeWebRequest request, Model model, RedirectAttributes flash) {
        return page.sent(registering(), keep.handed(), request, model, data -> {
            flash.addFlashAttribute("notice", "actor.registered");
            return "redirect:/actors/" + keep.register(data).id();
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping({"/new/fields", "/{id}/change/fields"})
    String fields(@RequestParam MultiValueMap<String, String> params, Model model) {
        return page.fields(registering(), keep.handed(), params, model);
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
        PageOf<Contribution> given = givenAndReceived.gave(organisation.id(), gave);
        PageOf<Line> received = givenAndReceived.got(organisation.id(), got);
        model.addAttribute("glance", glances.of(organisation, givenAndReceived.sections(given, received)));
        model.addAttribute("signs", glances.signs(organisation));
        model.addAttribute("who", who(organisation));
        model.addAttribute(
                "goesOn", Map.of(Topic.GAVE.name(), goesOn("gave", given), Topic.GOT.name(), goesOn("got", received)));
        // they are there to be merged, which nobody does on an earlier day
        model.addAttribute("similar", PastMoment.read() == null ? organisations.similar(organisation) : List.of());
        model.addAttribute("kept", organisations.kept());
        model.addAttribute("contactsSeen", contacts.seen(organisation));
        List<Enrolment> enrolled = enrolments.ofFirm(organisation.id());
        model.addAttribute(
                "enrolments", enrolled.stream().map(enrolmentViews::of).toList());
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

    @GetMapping("/{id}/change")
    String change(@PathVariable String id, Model model) {
        Organisation organisation = find(id);
        return page.blank(changing(organisation), known(organisation), model);
    }

    @PostMapping("/{id}/change")
    String change(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Organisation organisation = find(id);
        return page.sent(changing(organisation), known(organisation), request, model, data -> {
            flash.addFlashAttribute("notice", "actor.changed");
            return "redirect:/actors/" + keep.change(organisation.id(), data).id();
        });
    }

    private Handed known(Organisation organisation) {
        return keep.handed().about(organisation.id(), keep.known(organisation));
    }

    private Organisation find(String id) {
        return organisations.get(Ids.of(id, "problem.actor-not-found"));
    }

    private Around registering() {
        String register = say("actor.register.title");
        return new Around(
                        "actor.register.add",
                        "actor.register.add.lead",
                        "actor.register.do",
                        null,
                        "/actors/new",
                        true,
                        new Crumb("/actors", register),
                        null)
                .warning(
                        "actor.similar.other",
                        data -> organisations.similar(data.path("name").asString("")).stream()
                                .map(this::registered)
                                .toList());
    }

    /** Asked before it is saved, so that nobody becomes two. */
    private Warning registered(Organisation it) {
        TaxId taxId = it.taxId();
        String said = say("actor.similar.registered", it.name(), taxId == null ? 0 : 1, taxId == null ? "" : taxId);
        return new Warning(said, new Crumb("/actors/" + it.id(), say("actor.similar.look")), "name");
    }

    private String say(String key, Object... values) {
        return String.valueOf(messages.getMessage(key, values, LocaleContextHolder.getLocale()));
    }

    private Around changing(Organisation organisation) {
        String path = "/actors/" + organisation.id();
        return new Around(
                        "actor.change.title",
                        null,
                        "actor.change.do",
                        organisation.name(),
                        path + "/change",
                        true,
                        new Crumb(path, organisation.name()),
                        null)
                .warning(
                        "actor.similar.other",
                        data -> newlyLike(organisation, data.path("name").asString("")));
    }

    /** Those that another name would make it look like; what looks alike already was asked when it came. */
    private List<Warning> newlyLike(Organisation organisation, String name) {
        if (name.equals(organisation.name())) {
            return List.of();
        }
        List<Organisation> before = organisations.similar(organisation);
        return organisations.similar(name).stream()
                .filter(it -> !it.id().equals(organisation.id()) && !before.contains(it))
                .map(this::registered)
                .toList();
    }
}
