package org.hito.firms.overview.web;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.LeavingFirms;
import org.hito.firms.need.AnswerNeed;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedArea;
import org.hito.firms.need.NeedFilter;
import org.hito.firms.need.NeedStanding;
import org.hito.firms.need.Needs;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.question.RecordOutcome;
import org.hito.identity.People;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What firms of an initiative need, and the forms by which it is recorded and answered. */
@Controller
class NeedPages {

    private final Needs needs;
    private final RecordNeed record;
    private final AnswerNeed answer;
    private final RecordOutcome outcome;
    private final FirmQuestions questions;
    private final LeavingFirms leaving;
    private final InitiativeFrames frames;
    private final People people;
    private final StartFormPage page;

    NeedPages(
            Needs needs,
            RecordNeed record,
            AnswerNeed answer,
            RecordOutcome outcome,
            FirmQuestions questions,
            LeavingFirms leaving,
            InitiativeFrames frames,
            People people,
            StartFormPage page) {
        this.needs = needs;
        this.record = record;
        this.answer = answer;
        this.outcome = outcome;
        this.questions = questions;
        this.leaving = leaving;
        this.frames = frames;
        this.people = people;
        this.page = page;
    }

    @GetMapping("/initiatives/{id}/needs")
    String all(
            @PathVariable String id,
            @ModelAttribute AskedNeeds wanted,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        NeedFilter filter = wanted.filter();
        PageOf<Need> found = needs.page(initiative, filter, after, PageLimit.DEFAULT);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("page", found);
        model.addAttribute("filter", filter);
        model.addAttribute("standings", NeedStanding.values());
        model.addAttribute("areas", NeedArea.values());
        model.addAttribute("records", needs.records(initiative));
        model.addAttribute("leaving", leaving.of(initiative));
        List<FirmQuestion> open = questions.open(initiative);
        model.addAttribute("questions", open);
        List<UUID> asked = open.stream().map(it -> it.firm().id()).toList();
        model.addAttribute("asked", asked);
        model.addAttribute(
                "firms",
                needs.records(initiative)
                        ? record.firms(initiative).stream()
                                .filter(it -> !asked.contains(UUID.fromString(it.value())))
                                .toList()
                        : List.of());
        return "business/needs";
    }

    @GetMapping("/needs/{id}")
    String one(@PathVariable String id, Model model) {
        Need need = needs.get(NeedApi.of(id));
        model.addAttribute("it", need);
        model.addAttribute("initiative", frames.of(need.initiative()));
        model.addAttribute("records", needs.records(need.initiative()));
        model.addAttribute("written", questions.writtenOn(need.id()).orElse(null));
        model.addAttribute("tells", outcome.permission(need).isGranted());
        model.addAttribute("recorder", name(need.person()));
        model.addAttribute(
                "answerer", need.answer() == null ? null : name(need.answer().person()));
        return "business/need";
    }

    private @Nullable String name(@Nullable UUID person) {
        return person == null
                ? null
                : people.find(person).map(it -> it.displayName()).orElse(null);
    }

    /** @param firm about which the form is */
    @GetMapping("/initiatives/{id}/needs/new")
    String blank(@PathVariable String id, @RequestParam(required = false) @Nullable String firm, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(recording(initiative), record.handed(initiative, firm), model);
    }

    @PostMapping("/initiatives/{id}/needs/new")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(recording(initiative), record.handed(initiative, null), request, model, data -> {
            flash.addFlashAttribute("notice", "business.need.recorded");
            return "redirect:/needs/" + record.submitted(initiative, data).id();
        });
    }

    @GetMapping("/needs/{id}/answer")
    String unanswered(@PathVariable String id, Model model) {
        Need need = needs.get(NeedApi.of(id));
        return page.blank(answering(need), answer.handed(need.id()), model);
    }

    @PostMapping("/needs/{id}/answer")
    String answer(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Need need = needs.get(NeedApi.of(id));
        return page.sent(answering(need), answer.handed(need.id()), request, model, data -> {
            answer.submitted(need.id(), data);
            flash.addFlashAttribute("notice", "business.need.answered");
            return "redirect:/needs/" + need.id();
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/needs/{id}/answer/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        Need need = needs.get(NeedApi.of(id));
        return page.fields(answering(need), answer.handed(need.id()), params, model);
    }

    @GetMapping("/needs/{id}/outcome")
    String untold(@PathVariable String id, Model model) {
        Need need = needs.get(NeedApi.of(id));
        return page.blank(telling(need), outcome.handed(need.id()), model);
    }

    @PostMapping("/needs/{id}/outcome")
    String tell(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Need need = needs.get(NeedApi.of(id));
        return page.sent(telling(need), outcome.handed(need.id()), request, model, data -> {
            outcome.submitted(need.id(), data);
            flash.addFlashAttribute("notice", "business.outcome.recorded");
            return "redirect:/needs/" + need.id();
        });
    }

    private Around recording(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/needs";
        return new Around(
                "business.need.record",
                null,
                "business.need.record.do",
                initiative.name(),
                back + "/new",
                false,
                new Crumb(back, initiative.name()),
                null);
    }

    private static Around answering(Need it) {
        return around(it, "business.need.answer", "answer", true);
    }

    private static Around telling(Need it) {
        return around(it, "business.outcome", "outcome", false);
    }

    private static Around around(Need it, String words, String form, boolean branching) {
        String back = "/needs/" + it.id();
        return new Around(
                words,
                null,
                words + ".do",
                it.firm() == null ? it.what() : it.firm().name() + ": " + it.what(),
                back + "/" + form,
                branching,
                new Crumb(back, it.what()),
                null);
    }
}
