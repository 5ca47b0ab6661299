package org.hito.dashboard.cockpit.web;

import org.hito.dashboard.cockpit.CouncilAhead;
import org.hito.platform.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** What is ready for the next council, with one click to propose it for the agenda, and what lacks what. */
@Controller
@RequestMapping("/cockpit/council")
class CouncilAheadPage {

    private final CouncilAhead ahead;

    CouncilAheadPage(CouncilAhead ahead) {
        this.ahead = ahead;
    }

    @GetMapping
    String councils(@RequestParam(required = false) @Nullable String after, Model model) {
        CouncilAhead.Part part = ahead.part(after, PageLimit.DEFAULT);
        model.addAttribute("councils", part.councils());
        model.addAttribute("next", part.next());
        return "portfolio/council-ahead";
    }
}
