package org.hito.finance.receivable.web;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.ChargeStatus;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.ListView;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The pages of what firms owe for services: the list of charges, filtered to the overdue ones by default, and a single
 * charge.
 */
@Controller
@RequestMapping("/charges")
class ChargePages {

    private final ChargeReader charges;
    private final ChargeViews views;
    private final InitiativeAccess access;
    private final Documents documents;
    private final ClosureOutcomes outcomes;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final Lists lists;

    ChargePages(
            ChargeReader charges,
            ChargeViews views,
            InitiativeAccess access,
            Documents documents,
            ClosureOutcomes outcomes,
            InitiativeFrames frames,
            TeamAccess team,
            Lists lists) {
        this.charges = charges;
        this.views = views;
        this.access = access;
        this.documents = documents;
        this.outcomes = outcomes;
        this.frames = frames;
        this.team = team;
        this.lists = lists;
    }

    @GetMapping
    String list(@RequestParam(required = false) @Nullable String initiative, Model model) {
        UUID of = Optional.ofNullable(initiative)
                .filter(it -> !it.isEmpty())
                .map(Ids::ofInitiative)
                .orElse(null);
        ChargeReader.Filter filter = new ChargeReader.Filter(of, null, Set.of());
        Initiative selected = of == null ? null : access.requireWorkAccess(of);
        model.addAttribute("initiative", selected == null ? null : frames.of(selected));
        RecordList<Charge> list = lists.of("charges", charges.source(filter));
        columns(list, of == null);
        ListView<Charge> page = list.preset("status", ChargeStatus.OVERDUE.name())
                .empty("coins", "charge.empty.title", "charge.empty.text")
                .addTo(model);
        outcomes.preload(page.items().stream().map(Charge::initiative).toList());

        return "finance/charges";
    }

    private static void columns(RecordList<Charge> list, boolean acrossInitiatives) {
        Column<Charge> firm =
                list.text("firm", Charge::firm).sql("firm").searched().link(it -> "/charges/" + it.id());
        list.text("service", Charge::serviceName).sql("service_name").searched().below(firm);
        Column<Charge> initiative = list.text("initiative", Charge::initiativeName)
                .sql("initiative_name")
                .searched()
                .below(firm);
        if (!acrossInitiatives) {
            initiative.exportOnly();
        }
        list.date("date", Charge::day).sql("day").filter();
        list.money("amount", Charge::amount, Charge::currency).sql("amount").total("currency");
        list.money("paid", Charge::paid, Charge::currency).sql("paid").total("currency");
        list.money("balance", it -> it.writtenOff() ? BigDecimal.ZERO : it.left(), Charge::currency)
                .heading("charge.left")
                .sql("CASE status WHEN 'WRITTEN_OFF' THEN 0 ELSE amount - paid END")
                .total("currency")
                .pageOnly();
        list.text("currency", Charge::currency).exportOnly();
        list.date("due", Charge::payBy).sql("pay_by");
        list.label("status", ChargeStatus.class, Charge::status)
                .sql("status")
                .filter()
                .drawnBy("finance/charges :: progress");
    }

    @GetMapping("/{id}")
    String charge(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        ChargeJson chargeJson = views.view(charge);
        List<String> files = charges.payments(charge).stream()
                .flatMap(it -> it.evidence().stream())
                .toList();
        Map<String, String> names = documents.views(charge.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
        model.addAttribute("told", chargeJson);
        model.addAttribute("charge", charge);
        model.addAttribute("files", names);
        model.addAttribute("annulled", charges.annulledPayments(charge));
        model.addAttribute(
                "mayCorrect", team.memberPermission(charge.initiative()).isGranted());
        return "finance/charge";
    }
}
