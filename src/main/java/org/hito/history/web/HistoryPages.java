package org.hito.history.web;

import java.util.List;
import java.util.Set;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.Filter;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Phase;
import org.hito.initiative.page.InitiativeFrame;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of an initiative's history: the list, newest first, and the single entries. */
@Controller
@RequestMapping("/initiatives/{id}/history")
class HistoryPages {

    private final InitiativeFrames frames;
    private final InitiativeHistory history;
    private final AuditEntryPages pages;
    private final Checkpoints checkpoints;
    private final HistoryLineGrouper historyLineGrouper;
    private final CommunityCalendar calendar;

    HistoryPages(
            InitiativeFrames frames,
            InitiativeHistory history,
            AuditEntryPages pages,
            Checkpoints checkpoints,
            HistoryLineGrouper historyLineGrouper,
            CommunityCalendar calendar) {
        this.frames = frames;
        this.history = history;
        this.pages = pages;
        this.checkpoints = checkpoints;
        this.historyLineGrouper = historyLineGrouper;
        this.calendar = calendar;
    }

    @GetMapping
    String history(
            @PathVariable String id,
            InitiativeHistoryQuery asked,
            @RequestParam(defaultValue = "false") boolean routine,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        InitiativeFrame frame = frames.of(Ids.ofInitiative(id));
        Filter filter = asked.filter(calendar, true);
        var page = history.page(
                frame.id(), filter, routine ? Set.of() : InitiativeHistory.ROUTINE, after, PageLimit.DEFAULT);
        model.addAttribute("routine", routine);
        model.addAttribute("initiative", frame);
        model.addAttribute("alarms", alarms(frame));
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", asked.filtered());
        model.addAttribute("person", asked.person());
        model.addAttribute("since", asked.since());
        model.addAttribute("query", asked.query());
        model.addAttribute("kinds", history.kinds(frame.id()));
        model.addAttribute("people", FilterOption.of(history.people(frame.id())));
        model.addAttribute("phases", Phase.values());
        model.addAttribute("next", page.next());
        model.addAttribute("endsAtCheck", history.lastListed(frame.id()) < Long.MAX_VALUE);
        model.addAttribute(
                "lines", historyLineGrouper.lines(page.items(), it -> frame.path() + "/history/" + it.seq()));
        ListExport.offer(
                        model,
                        "history",
                        next -> history.page(frame.id(), filter, next, PageLimit.MAX)
                                .map(it -> HistoryLine.of(it, it.path())))
                .column("number", it -> it.entry().seq())
                .column("date", it -> it.at())
                .column("person", it -> it.who())
                .column("description", it -> it.text());
        return "history/history";
    }

    @GetMapping("/{seq}")
    String entry(@PathVariable String id, @PathVariable String seq, Model model) {
        InitiativeFrame frame = frames.of(Ids.ofInitiative(id));
        model.addAttribute("initiative", frame);
        model.addAttribute("alarms", alarms(frame));
        return pages.show(
                history.entry(frame.id(), seq), frame.path() + "/history", frame.sight() == Sight.AUDIT, model);
    }

    /** Loads the warnings shown if the history was altered outside Hito. */
    private List<AuditLogAlarm> alarms(InitiativeFrame frame) {
        return checkpoints.alarms(AuditStream.initiative(frame.id()));
    }
}
