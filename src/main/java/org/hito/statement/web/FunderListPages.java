package org.hito.statement.web;

import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageOf;
import org.hito.statement.export.FunderTotals;
import org.hito.statement.funder.Funders;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The lists of funders, with the totals of their statements. */
@Controller
class FunderListPages {

    private final Funders funders;
    private final FunderTotals totals;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;

    FunderListPages(Funders funders, FunderTotals totals, InitiativeAccess access, InitiativeFrames frames) {
        this.funders = funders;
        this.totals = totals;
        this.access = access;
        this.frames = frames;
    }

    @GetMapping("/statements")
    String all(@RequestParam(required = false) @Nullable String after, Model model) {
        return list(null, after, model);
    }

    @GetMapping("/initiatives/{id}/statements")
    String ofInitiative(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Initiative initiative = access.requireWorkAccess(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        return list(initiative.id(), after, model);
    }

    private String list(@Nullable UUID initiative, @Nullable String after, Model model) {
        PageOf<Funders.Named> page = funders.page(initiative, after);
        model.addAttribute("page", page);
        model.addAttribute("totals", totals.table(page.items(), initiative));
        return "statement/funders";
    }
}
