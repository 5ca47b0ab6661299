package org.hito.dashboard.web;

import org.hito.dashboard.status.Health;
import org.hito.initiative.InitiativeFilterParams;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeList.Filter;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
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
            InitiativeFilterParams filterParams,
            @RequestParam(defaultValue = "false") boolean annulled,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Filter filter = filterParams.toFilter().onlyAnnulled(annulled);
        PageOf<InitiativeList.Row> page = list.page(filter, after, PageLimit.DEFAULT);
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", !filter.equals(Filter.ALL));
        model.addAttribute("statuses", InitiativeStatus.values());
        model.addAttribute("phases", Phase.values());
        model.addAttribute("namesOnly", namesOnly(page));
        model.addAttribute("page", page.with(rows::of));
        ListExport.offer(model, "initiatives", next -> list.page(filter, next, PageLimit.MAX)
                        .with(rows::of))
                .column("reference", it -> it.row().reference())
                .column("name", it -> it.row().name())
                .column("stage", it -> it.row().whole() ? it.row().status() : null)
                .column("phase", it -> it.row().whole() ? it.row().phase() : null)
                .column(
                        "director",
                        it -> it.row().whole() ? it.row().leader() : null,
                        InitiativeList.DirectorNames::director)
                .column("status", it -> it.health(), it -> ListExport.text("health.level." + it.overall()))
                .column("reasons", it -> it.health(), it -> it.reasons().stream()
                        .map(Health.Reason::text)
                        .toList());
        return "dashboard/initiatives";
    }

    private static boolean namesOnly(PageOf<InitiativeList.Row> page) {
        return !page.items().isEmpty() && page.items().stream().noneMatch(InitiativeList.Row::whole);
    }
}
