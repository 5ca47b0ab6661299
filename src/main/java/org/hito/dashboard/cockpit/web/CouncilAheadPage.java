package org.hito.dashboard.cockpit.web;

import java.util.UUID;
import org.hito.council.session.ProposeForAgenda;
import org.hito.council.session.WithdrawProposal;
import org.hito.dashboard.cockpit.CouncilAhead;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What is ready for the next council, with one click to propose it for the agenda, and what lacks what. */
@Controller
@RequestMapping("/cockpit/council")
class CouncilAheadPage {

    private final CouncilAhead ahead;
    private final ProposeForAgenda propose;
    private final WithdrawProposal withdraw;
    private final ActTold told;

    CouncilAheadPage(CouncilAhead ahead, ProposeForAgenda propose, WithdrawProposal withdraw, ActTold told) {
        this.ahead = ahead;
        this.propose = propose;
        this.withdraw = withdraw;
        this.told = told;
    }

    @GetMapping
    String councils(@RequestParam(required = false) @Nullable String after, Model model) {
        CouncilAhead.Part part = ahead.part(after, PageLimit.DEFAULT);
        model.addAttribute("councils", part.councils());
        model.addAttribute("next", part.next());
        return "portfolio/council-ahead";
    }

    @PostMapping("/{item}/propose")
    String propose(@PathVariable String item, RedirectAttributes flash) {
        UUID id = Ids.of(item, "problem.item-not-found");
        return told.typed("/cockpit/council", flash, () -> {
            propose.execute(id);
            return "portfolio.ahead.proposed-notice";
        });
    }

    @PostMapping("/{item}/withdraw")
    String withdraw(@PathVariable String item, RedirectAttributes flash) {
        UUID id = Ids.of(item, "problem.item-not-found");
        return told.typed("/cockpit/council", flash, () -> {
            withdraw.execute(id);
            return "portfolio.ahead.withdrawn-notice";
        });
    }
}
