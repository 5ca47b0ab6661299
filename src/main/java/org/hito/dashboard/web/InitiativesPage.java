package org.hito.dashboard.web;

import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeList.Filter;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of initiatives as a table. {@code /cockpit} shows the same list as a timeline. */
@Controller
class InitiativesPage {

    private final InitiativeList list;
    private final InitiativeRows rows;

    InitiativesPage(InitiativeList list, InitiativeRows rows) {
        this.list = list;
        this.rows = rows;
    }

    @GetMapping("/initiatives")
    String initiatives(
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(required = false) @Nullable InitiativeStatus status,
            @RequestParam(required = false) @Nullable Phase phase,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Filter filter = new Filter(status, phase, q, late, mine);
        PageOf<InitiativeList.Row> page = list.page(filter, after, PageLimit.DEFAULT);
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", !filter.equals(Filter.ALL));
        model.addAttribute("statuses", InitiativeStatus.values());
        model.addAttribute("phases", Phase.values());
        model.addAttribute("namesOnly", namesOnly(page));
        model.addAttribute("page", page.with(rows::of));
        return "portfolio/initiatives";
    }

    private static boolean namesOnly(PageOf<InitiativeList.Row> page) {
        return !page.items().isEmpty() && page.items().stream().noneMatch(InitiativeList.Row::whole);
    }
}
