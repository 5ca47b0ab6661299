package org.hito.council.decision.web;

import java.util.List;
import java.util.Optional;
import org.hito.council.body.Bodies;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.rule.Outcome;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of the decision register. */
@Controller
class DecisionListPage {

    private final DecisionRegister register;
    private final DecisionViews views;
    private final Bodies bodies;
    private final InitiativeChoices initiatives;
    private final ItemTitles titles;
    private final Lists lists;

    DecisionListPage(
            DecisionRegister register,
            DecisionViews views,
            Bodies bodies,
            InitiativeChoices initiatives,
            ItemTitles titles,
            Lists lists) {
        this.register = register;
        this.views = views;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.titles = titles;
        this.lists = lists;
    }

    @GetMapping("/decisions")
    String list(
            @ModelAttribute DecisionQuery asked, @RequestParam(required = false) @Nullable String called, Model model) {
        DecisionFilter filter = asked.filter();
        InitiativeChoice choice = initiatives.seen("", filter.initiative(), called);
        Optional<String> chosen = choice.urlOfSingleMatch("/decisions");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        ListSource<DecisionView> source = register.source(filter, views::of);
        RecordList<DecisionView> list = lists.of("decisions", source);
        columns(list);
        filters(list, choice);
        list.empty("gavel", "council.decisions.empty.title", "council.decisions.empty.text")
                .addTo(model);
        model.addAttribute("asked", asked.query());
        return "council/decisions";
    }

    private void columns(RecordList<DecisionView> list) {
        list.time("date", it -> it.decidedAt().toInstant()).sql("decided_at").drawnBy("council/decisions :: date");
        list.text("title", it -> titles.say(it.title()))
                .title()
                .heading("council.decision")
                .sql("title")
                .link(it -> "/decisions/" + it.id())
                .drawnBy("council/decisions :: details");
        list.text("initiative", it -> it.initiative(), it -> it.name())
                .sql("SELECT n.name FROM initiative_view n WHERE n.id = r.initiative_id");
        list.text("council", it -> it.body().name()).exportOnly();
        list.status("outcome", Outcome.class, DecisionView::outcome)
                .heading("council.decisions.outcome")
                .sql("outcome")
                .drawnBy("council/decisions :: outcome");
        list.text("elected", DecisionView::chosen).exportOnly();
        list.number("open-conditions", DecisionView::pending).exportOnly();
        list.date("review", it -> it.review() == null ? null : it.review().date())
                .heading("council.decisions.review")
                .sql("SELECT w.due FROM council_review w WHERE w.round = r.id")
                .drawnBy("council/decisions :: review");
        list.text("warning", DecisionView::integrityWarning).exportOnly();
        list.number("recorded-by-others", DecisionView::recordedByOthers).exportOnly();
        list.text("disputed-votes", DecisionView::dispute, DisputeView::text).exportOnly();
    }

    private void filters(RecordList<?> list, InitiativeChoice choice) {
        List<PageFilter.Option> councils = bodies.all().stream()
                .map(it -> new PageFilter.Option(it.id().toString(), it.name()))
                .toList();
        list.filter(PageFilter.search("q", "council.decisions.q"))
                .filter(PageFilter.select("outcome", "council.decisions.outcome", Outcome.values(), "status"))
                .filter(
                        councils.size() > 1
                                ? PageFilter.select("body", "council.decisions.body", councils)
                                : PageFilter.hidden("body"));
        choice.addTo(list);
        list.filter(PageFilter.date("from", "list.from"))
                .filter(PageFilter.date("to", "list.to"))
                .filter(PageFilter.select(
                        "review",
                        "council.decisions.review",
                        DecisionFilter.Review.values(),
                        "council.decisions.review"));
    }
}
