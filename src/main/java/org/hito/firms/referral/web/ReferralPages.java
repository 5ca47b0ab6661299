package org.hito.firms.referral.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral;
import org.hito.firms.referral.Referrals;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Lists the referrals of an initiative, so that the team can follow them up. */
@Controller
class ReferralPages {

    private final Referrals referrals;
    private final Needs needs;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final Lists lists;

    ReferralPages(
            Referrals referrals,
            Needs needs,
            InitiativeAccess access,
            InitiativeFrames frames,
            TeamAccess team,
            Lists lists) {
        this.referrals = referrals;
        this.needs = needs;
        this.access = access;
        this.frames = frames;
        this.team = team;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/referrals")
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        access.atWork(initiative);
        List<Need> all = needs.of(initiative);
        Map<UUID, Need> byId = all.stream().collect(Collectors.toMap(Need::id, it -> it));
        Function<Referral, Need> need = it -> Objects.requireNonNull(byId.get(it.need()));
        RecordList<Referral> list = lists.of("referrals", referrals.of(all));
        list.text("institution", Referral::institution).searched();
        list.text("need", need.andThen(Need::what)).searched().link(it -> "/needs/" + it.need());
        list.text("firm", it -> need.apply(it).firm(), Need.Firm::name).searched();
        list.date("date", Referral::referredOn).filter();
        list.label("outcome", Referral.ReferralOutcome.class, Referral::outcome).filter();
        list.money("amount", Referral::amount, it -> "COP").total();
        list.records("referral", initiative, Referral::id)
                .writable(team.permission(initiative).isGranted())
                .empty("referral.none")
                .addTo(model);
        model.addAttribute("initiative", frames.of(initiative));
        return "business/referrals";
    }
}
