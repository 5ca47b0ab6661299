package org.hito.firms.overview.web;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.leaving.LeavingFirms;
import org.hito.firms.need.AnswerNeed;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedArea;
import org.hito.firms.need.NeedStatus;
import org.hito.firms.need.Needs;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.question.RecordOutcome;
import org.hito.firms.referral.Referrals;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;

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
    private final Lists lists;

    NeedPages(
            Needs needs,
            RecordNeed record,
            FirmQuestions questions,
            LeavingFirms leaving,
            InitiativeFrames frames,
            People people,
            Initiatives initiatives,
            Commands commands,
            Referrals referrals,
            Lists lists) {
        this.needs = needs;
        this.record = record;
        this.questions = questions;
        this.leaving = leaving;
        this.frames = frames;
        this.people = people;
        this.initiatives = initiatives;
        this.commands = commands;
        this.referrals = referrals;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/needs")
    String all(@PathVariable String id, @ModelAttribute NeedQuery wanted, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        RecordList<Need> list = list(initiative, wanted.filter().firm());
        model.addAttribute("initiative", frames.of(initiative));
        boolean records = commands.permits(RecordNeed.class, initiatives.get(initiative));
        model.addAttribute("records", records);
        model.addAttribute("leaving", leaving.of(initiative));
        List<FirmQuestion> open = questions.open(initiative);
        model.addAttribute("questions", open);
        List<UUID> askedFirms = open.stream().map(it -> it.firm().id()).toList();
        model.addAttribute("asked", askedFirms);
        List<FormOption> firms = records ? record.firms(initiative) : List.of();
        model.addAttribute("candidates", firms);
        model.addAttribute(
                "firms",
                firms.stream()
                        .filter(it -> !askedFirms.contains(UUID.fromString(it.value())))
                        .toList());
        list.writable(records).addTo(model);
        return "firms/needs";
    }

    private RecordList<Need> list(UUID initiative, @Nullable UUID firm) {
        RecordList<Need> list = lists.of("needs", needs.source(initiative, firm));
        Column<Need> need = list.text("description", Need::what)
                .heading("business.need")
                .sql("what")
                .searched()
                .link(it -> "/needs/" + it.id());
        list.text("firm", Need::firm, Need.Firm::name)
                .sql("firm_name")
                .searched()
                .ifAbsent("business.need.no-firm")
                .link(it -> it.firm() == null ? null : "/actors/" + it.firm().id());
        list.label("area", NeedArea.class, Need::area).sql("area").filter().below(need);
        list.date("date", Need::saidOn).sql("said_on");
        list.status("status", NeedStatus.class, Need::standing)
                .sql("standing")
                .filter("standing")
                .drawnBy("firms/needs :: answer");
        list.text("response", Need::answer, it -> it.name()).exportOnly();
        list.money("gained", NeedPages::gained, it -> "COP")
                .heading("business.need.gained")
                .sql("answer_outcome_gained")
                .pageOnly();
        return list.filter(PageFilter.hidden("firm"))
                .records("need", initiative, Need::id)
                .editable(it -> "/records/need/" + it.id() + "/correct")
                .empty("heart-handshake", "business.needs.none", "business.needs.none.text");
    }

    private static @Nullable BigDecimal gained(Need need) {
        return Optional.ofNullable(need.answer())
                .map(it -> it.outcome())
                .map(it -> it.gained())
                .orElse(null);
    }

    @GetMapping("/needs/{id}")
    String one(@PathVariable String id, Model model) {
        Need need = needs.get(NeedApi.of(id));
        model.addAttribute("it", need);
        model.addAttribute("referrals", referrals.of(List.of(need)));
        model.addAttribute("initiative", frames.of(need.initiative()));
        model.addAttribute("records", commands.permits(AnswerNeed.class, need));
        model.addAttribute("written", questions.lastSentAt(need.id()).orElse(null));
        model.addAttribute("tells", commands.permits(RecordOutcome.class, need));
        model.addAttribute("recorder", name(need.person()));
        model.addAttribute(
                "answerer", need.answer() == null ? null : name(need.answer().person()));
        return "firms/need";
    }

    private @Nullable String name(@Nullable UUID person) {
        return person == null
                ? null
                : people.find(person).map(it -> it.displayName()).orElse(null);
    }
}
