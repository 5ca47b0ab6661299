package org.hito.assurance.overview.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.UUID;
import org.hito.assurance.overview.LoggedEvents;
import org.hito.assurance.overview.LoggedEvents.LoggedEvent;
import org.hito.assurance.overview.LoggedEvents.Selection;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Lists for auditors the steps that were skipped or waived. The page adds the conditions that were waived. */
@Controller
class WaiverPages {

    /**
     * @param person the username of whoever waived it
     * @param entry the page of its audit entry
     */
    record Waiver(
            @Nullable UUID id,
            @Nullable UUID initiative,
            String initiativeName,
            String element,
            String step,
            String grounds,
            @Nullable String person,
            Instant at,
            String entry) {

        static Waiver of(LoggedEvent event) {
            HistoryEntry it = event.entry();
            return new Waiver(
                    Ids.find(it.text("stepWaiver")).orElse(null),
                    new AuditStream(it.stream()).initiative().orElse(null),
                    event.history(),
                    it.text("element"),
                    it.text("name"),
                    it.text("grounds"),
                    event.username(),
                    it.at(),
                    event.described().path());
        }
    }

    private final LoggedEvents events;
    private final Lists lists;

    WaiverPages(LoggedEvents events, Lists lists) {
        this.events = events;
        this.lists = lists;
    }

    @GetMapping("/audit/waivers")
    String page(Model model) {
        RecordList<LoggedEvent> list =
                lists.of("waivers", events.of(Selection.WAIVERS).with(events::load));
        var title = list.text("waived", it -> it.entry().text(isStep(it) ? "name" : "text"))
                .link(it -> Ids.find(it.entry().text("decision"))
                        .map(round -> "/rounds/" + round)
                        .orElse(it.described().path()));
        list.text("kind", it -> ListExport.text("waivers.kind." + it.entry().event()))
                .below(title);
        list.text("reasons", it -> it.entry().text("grounds"));
        EventColumns.add(list, it -> it);
        list.empty("waivers.none").addTo(model);
        model.addAttribute("lead", "waivers.lead");
        return "fragments/list-page";
    }

    private static boolean isStep(LoggedEvent event) {
        return !event.entry().text("element").isEmpty();
    }

    @GetMapping("/api/audit/waivers")
    @ResponseBody
    @Operation(summary = "List the skipped and waived steps of all initiatives, newest first")
    PageOf<Waiver> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return events.of(Selection.WAIVED_STEPS)
                .page(after, PageLimit.of(limit))
                .with(events::load)
                .map(Waiver::of);
    }
}
