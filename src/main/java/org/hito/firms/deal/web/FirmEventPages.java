package org.hito.firms.deal.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.deal.Deals;
import org.hito.firms.deal.FirmEventResults;
import org.hito.firms.deal.FirmEventResults.Row;
import org.hito.firms.deal.RecordDeal;
import org.hito.firms.deal.ResultsGrouping;
import org.hito.firms.event.CallOffFirmEvent;
import org.hito.firms.event.ChangeFirmEvent;
import org.hito.firms.event.ConcludeWorkshop;
import org.hito.firms.event.ConveneFirmEvent;
import org.hito.firms.event.EncounterKind;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.hito.firms.event.GuestAnswer;
import org.hito.firms.event.InviteFirms;
import org.hito.firms.event.NoteGuest;
import org.hito.firms.event.PlanMeetings;
import org.hito.firms.question.EventInvitations;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.workflow.task.MyTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of firm events: an initiative's list with the total results, and a single event. */
@Controller
class FirmEventPages {

    private final FirmEvents firmEvents;
    private final FirmEventChanges changes;
    private final Deals deals;
    private final FirmEventResults results;
    private final MyTasks tasks;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Commands commands;
    private final Lists lists;
    private final EventInvitations invitations;

    FirmEventPages(
            FirmEvents firmEvents,
            FirmEventChanges changes,
            Deals deals,
            FirmEventResults results,
            MyTasks tasks,
            InitiativeFrames frames,
            Initiatives initiatives,
            Commands commands,
            Lists lists,
            EventInvitations invitations) {
        this.firmEvents = firmEvents;
        this.changes = changes;
        this.deals = deals;
        this.results = results;
        this.tasks = tasks;
        this.frames = frames;
        this.initiatives = initiatives;
        this.commands = commands;
        this.lists = lists;
        this.invitations = invitations;
    }

    @GetMapping("/initiatives/{id}/encounters")
    String all(@PathVariable String id, @RequestParam(required = false) @Nullable String by, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<FirmEvent> all = firmEvents.of(initiative);
        ResultsGrouping chosen = FirmEventApi.by(by);
        List<Row> rows = results.of(initiative, chosen);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commands.permits(ConveneFirmEvent.class, initiatives.get(initiative)));
        model.addAttribute("by", chosen);
        model.addAttribute("kinds", ResultsGrouping.values());
        model.addAttribute("results", rows);
        model.addAttribute("currencies", currencies(rows));
        list(all).records("event", initiative, FirmEvent::id).addTo(model);
        return "firms/encounters";
    }

    /** The values of {@link FirmEvents#standing}, in the order in which an event passes through them. */
    enum EventDisplayStatus {
        CALLED,
        UNDER_WAY,
        OVER,
        TOOK_PLACE,
        CALLED_OFF
    }

    /** Upcoming events come first. */
    private RecordList<FirmEvent> list(List<FirmEvent> all) {
        RecordList<FirmEvent> list = lists.of(
                "events",
                all.stream()
                        .sorted(Comparator.comparing(it -> !firmEvents.awaited(it)))
                        .toList());
        Column<FirmEvent> name = list.text("name", FirmEvent::name).searched().link(it -> "/encounters/" + it.id());
        list.label("kind", EncounterKind.class, FirmEvent::kind).filter().below(name);
        list.text("place", FirmEvent::place).searched();
        list.date("start", FirmEvent::firstDay).filter();
        list.date("end", FirmEvent::lastDay).exportOnly();
        list.status("status", EventDisplayStatus.class, it -> EventDisplayStatus.valueOf(firmEvents.standing(it)))
                .filter()
                .drawnBy("firms/encounters :: standing");
        return list.empty("calendar-event", "encounter.none", "encounter.none.text");
    }

    /** Groups the rows by currency, one chart each, because nothing is converted. Omits rows without sales in that currency. */
    private static Map<String, List<Row>> currencies(List<Row> rows) {
        Map<String, List<Row>> currencies = new TreeMap<>();
        rows.stream()
                .flatMap(it -> it.sold().keySet().stream())
                .distinct()
                .forEach(currency -> currencies.put(
                        currency,
                        rows.stream()
                                .filter(it -> it.sold().containsKey(currency))
                                .toList()));
        return currencies;
    }

    @GetMapping("/encounters/{id}")
    String one(@PathVariable String id, Model model) {
        FirmEvent it = firmEvents.get(FirmEventApi.of(id));
        List<Guest> guests = firmEvents.guests(it.id());
        model.addAttribute("it", it);
        model.addAttribute("initiative", frames.of(it.initiative()));
        model.addAttribute("guests", guests);
        model.addAttribute("invitations", invitations.summary(it.id()));
        model.addAttribute(
                "coming",
                guests.stream()
                        .filter(guest -> guest.answer() == GuestAnswer.YES)
                        .count());
        model.addAttribute("came", guests.stream().filter(Guest::wasThere).count());
        model.addAttribute("begun", firmEvents.begun(it).isGranted());
        model.addAttribute("meetings", firmEvents.meetings(it.id()));
        model.addAttribute("contacts", deals.contacts(it.id()));
        model.addAttribute("deals", deals.of(it.id()));
        model.addAttribute("sold", Deals.totals(deals.of(it.id())));
        model.addAttribute("records", commands.permits(ConveneFirmEvent.class, initiatives.get(it.initiative())));
        model.addAttribute("plans", commands.permits(PlanMeetings.class, it));
        model.addAttribute("changes", commands.permits(ChangeFirmEvent.class, it));
        model.addAttribute("callsOff", commands.permits(CallOffFirmEvent.class, it));
        model.addAttribute("concludes", commands.permits(ConcludeWorkshop.class, it));
        model.addAttribute("invites", commands.permits(InviteFirms.class, it));
        model.addAttribute("notes", commands.permits(NoteGuest.class, it));
        model.addAttribute("corrects", commands.permits(RecordDeal.class, it));
        model.addAttribute("changed", changes.of(it.id()));
        model.addAttribute("tasks", tasks.about(it.id().toString()));
        return "firms/encounter";
    }
}
