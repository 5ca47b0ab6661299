package org.hito.firms.overview.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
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
import org.hito.firms.referral.Referrals;
import org.hito.identity.People;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The needs of an initiative's firms, and the page of one need. */
@Controller
class NeedPages {

    private final Needs needs;
    private final RecordNeed record;
    private final FirmQuestions questions;
    private final LeavingFirms leaving;
    private final InitiativeFrames frames;
    private final People people;
    private final Initiatives initiatives;
    private final Commands commands;
    private final Referrals referrals;

    NeedPages(
            Needs needs,
            RecordNeed record,
            FirmQuestions questions,
            LeavingFirms leaving,
            InitiativeFrames frames,
            People people,
            Initiatives initiatives,
            Commands commands,
            Referrals referrals) {
        this.needs = needs;
        this.record = record;
        this.questions = questions;
        this.leaving = leaving;
        this.frames = frames;
        this.people = people;
        this.initiatives = initiatives;
        this.commands = commands;
        this.referrals = referrals;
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
        boolean records = commands.permits(RecordNeed.class, initiatives.get(initiative));
        model.addAttribute("records", records);
        model.addAttribute("leaving", leaving.of(initiative));
        List<FirmQuestion> open = questions.open(initiative);
        model.addAttribute("questions", open);
        List<UUID> asked = open.stream().map(it -> it.firm().id()).toList();
        model.addAttribute("asked", asked);
        model.addAttribute(
                "firms",
                records
                        ? record.firms(initiative).stream()
                                .filter(it -> !asked.contains(UUID.fromString(it.value())))
                                .toList()
                        : List.of());
        ListExport.offer(model, "needs", next -> needs.page(initiative, filter, next, PageLimit.MAX))
                .column("description", it -> it.what())
                .column("firm", it -> it.firm(), it -> it.name())
                .column("area", it -> it.area())
                .column("date", it -> it.saidOn())
                .column("status", it -> it.standing())
                .column("response", it -> it.answer(), it -> it.name());
        return "business/needs";
    }

    @GetMapping("/needs/{id}")
    String one(@PathVariable String id, Model model) {
        Need need = needs.get(NeedApi.of(id));
        model.addAttribute("it", need);
        model.addAttribute("referrals", referrals.of(List.of(need)));
        model.addAttribute("initiative", frames.of(need.initiative()));
        model.addAttribute("records", commands.permits(AnswerNeed.class, need));
        model.addAttribute("written", questions.writtenOn(need.id()).orElse(null));
        model.addAttribute("tells", commands.permits(RecordOutcome.class, need));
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
}
