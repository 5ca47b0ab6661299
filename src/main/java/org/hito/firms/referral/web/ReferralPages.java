package org.hito.firms.referral.web;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral;
import org.hito.firms.referral.Referrals;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists the referrals of an initiative, so that the team can follow them up. */
@Controller
class ReferralPages {

    private final Referrals referrals;
    private final Needs needs;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;

    ReferralPages(Referrals referrals, Needs needs, InitiativeAccess access, InitiativeFrames frames) {
        this.referrals = referrals;
        this.needs = needs;
        this.access = access;
        this.frames = frames;
    }

    @GetMapping("/initiatives/{id}/referrals")
    String all(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        access.atWork(initiative);
        List<Need> all = needs.of(initiative);
        model.addAttribute("referrals", PageOf.of(referrals.of(all), after, PageLimit.DEFAULT, Referral::id));
        model.addAttribute("needs", all.stream().collect(Collectors.toMap(Need::id, it -> it)));
        model.addAttribute("initiative", frames.of(initiative));
        return "business/referrals";
    }
}
