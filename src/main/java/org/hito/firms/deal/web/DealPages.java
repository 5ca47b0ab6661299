package org.hito.firms.deal.web;

import org.hito.command.Commands;
import org.hito.firms.deal.Counterparty;
import org.hito.firms.deal.Deal;
import org.hito.firms.deal.DealChannel;
import org.hito.firms.deal.Deals;
import org.hito.firms.deal.RecordDirectDeal;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page that lists the sales that firms made through an initiative, with their totals. */
@Controller
class DealPages {

    private final Deals deals;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Lists lists;

    DealPages(Deals deals, InitiativeAccess access, InitiativeFrames frames, Commands commands, Lists lists) {
        this.deals = deals;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/deals")
    String all(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        boolean mayRecord = commands.permits(RecordDirectDeal.class, initiative);
        model.addAttribute("mayRecord", mayRecord);
        RecordList<Deal> list = lists.of("deals", deals.ofInitiative(initiative.id()));
        list.date("date", Deal::day).filter();
        Column<Deal> seller = list.text("firm", it -> it.seller().name())
                .title()
                .heading("encounter.seller")
                .searched()
                .link(it -> "/actors/" + it.seller().id());
        list.text("deal-buyer", Deal::buyer, Counterparty::name).searched().ifAbsent("encounter.buyer.untold");
        list.text("description", Deal::what)
                .searched()
                .ifAbsent("encounter.sold.told")
                .below(seller);
        list.label("deal-channel", DealChannel.class, Deal::channel)
                .filter("channel")
                .link(it -> it.encounter() == null ? null : "/encounters/" + it.encounter())
                .note(Deal::encounterName);
        list.money("amount", Deal::amount, Deal::currency).total();
        list.text("currency", Deal::currency).exportOnly();
        if (mayRecord) {
            list.buttons("firms/deals :: correct");
        }
        list.records("deal", initiative.id(), Deal::id)
                .writable(mayRecord)
                .empty("deals.none")
                .addTo(model);
        return "firms/deals";
    }
}
