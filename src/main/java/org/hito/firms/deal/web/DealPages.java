package org.hito.firms.deal.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.firms.deal.Deal;
import org.hito.firms.deal.Deals;
import org.hito.firms.deal.Party;
import org.hito.firms.deal.RecordDirectDeal;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows all deals of an initiative, with their totals. */
@Controller
class DealPages {

    private final Deals deals;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;

    DealPages(Deals deals, InitiativeAccess access, InitiativeFrames frames, Commands commands) {
        this.deals = deals;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
    }

    @GetMapping("/initiatives/{id}/deals")
    String all(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<Deal> all = deals.ofInitiative(initiative.id());
        model.addAttribute("deals", PageOf.of(all, after, PageLimit.DEFAULT, Deal::id));
        model.addAttribute("totals", Deals.totals(all));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayRecord", commands.permits(RecordDirectDeal.class, initiative));
        ListExport.offer(model, "deals", all)
                .column("date", Deal::day)
                .column("firm", it -> it.seller().name())
                .column("deal-buyer", Deal::buyer, Party::name)
                .column("description", Deal::what)
                .column("deal-channel", Deal::channel)
                .column("amount", Deal::amount)
                .column("currency", Deal::currency);
        return "business/deals";
    }
}
