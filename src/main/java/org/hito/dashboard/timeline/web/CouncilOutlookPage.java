package org.hito.dashboard.timeline.web;

import org.hito.dashboard.timeline.CouncilOutlook;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page that lists the matters ready for each council's next session, with a button to propose them for the agenda, and
 * what the others still lack.
 */
@Controller
@RequestMapping("/cockpit/council")
class CouncilOutlookPage {

    private final CouncilOutlook councilOutlook;

    CouncilOutlookPage(CouncilOutlook councilOutlook) {
        this.councilOutlook = councilOutlook;
    }

    @GetMapping
    String councils(@RequestParam(required = false) @Nullable String after, Model model) {
        CouncilOutlook.Part part = councilOutlook.page(after, PageLimit.DEFAULT);
        model.addAttribute("councils", part.councils());
        model.addAttribute("next", part.next());
        return "dashboard/council-ahead";
    }
}
