package org.hito.dashboard.web;

import org.hito.dashboard.Delay;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeList.Filter;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.PhaseLine;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Which initiatives there are, where in their life they stand, and which are late. */
@Controller
class InitiativesPage {

    /**
     * An initiative in a list.
     *
     * @param phases null where the reader may know its name only
     * @param lateBy working days
     * @param year how the running year goes, or null where that is not told
     * @param asks whether the reader can ask from here what a longer phase would move
     */
    record Line(InitiativeList.Row row, @Nullable PhaseLine phases, int lateBy, boolean asks, @Nullable String year) {}

    private final InitiativeList list;
    private final InitiativeFrames frames;
    private final Delay delay;
    private final People people;

    InitiativesPage(InitiativeList list, InitiativeFrames frames, Delay delay, People people) {
        this.list = list;
        this.frames = frames;
        this.delay = delay;
        this.people = people;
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
        model.addAttribute("mayRegister", people.current().has(Role.DIRECTOR));
        model.addAttribute("namesOnly", namesOnly(page));
        model.addAttribute("page", page.map(this::line));
        return "portfolio/initiatives";
    }

    private Line line(InitiativeList.Row row) {
        return row.whole()
                ? new Line(row, frames.line(row), delay.of(row), false, null)
                : new Line(row, null, 0, false, null);
    }

    private static boolean namesOnly(PageOf<InitiativeList.Row> page) {
        return !page.items().isEmpty() && page.items().stream().noneMatch(InitiativeList.Row::whole);
    }
}
