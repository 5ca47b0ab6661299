package org.hito.firms.deal.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.firms.deal.Deals;
import org.hito.firms.deal.EncounterResults;
import org.hito.firms.deal.EncounterResults.Row;
import org.hito.firms.deal.RecordDeal;
import org.hito.firms.deal.ResultsBy;
import org.hito.firms.event.CallOffEncounter;
import org.hito.firms.event.ChangeEncounter;
import org.hito.firms.event.ConveneEncounter;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.EncounterChanges;
import org.hito.firms.event.EncounterKind;
import org.hito.firms.event.Encounters;
import org.hito.firms.event.Guest;
import org.hito.firms.event.GuestAnswer;
import org.hito.firms.event.InviteFirms;
import org.hito.firms.event.NoteGuest;
import org.hito.firms.event.PlanMeetings;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Initiatives;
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
class EncounterPages {

    private final Encounters encounters;
    private final EncounterChanges changes;
    private final Deals deals;
    private final EncounterResults results;
    private final MyTasks tasks;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Commands commands;
    private final Lists lists;

    EncounterPages(
            Encounters encounters,
            EncounterChanges changes,
            Deals deals,
            EncounterResults results,
            MyTasks tasks,
            InitiativeFrames frames,
            Initiatives initiatives,
            Commands commands,
            Lists lists) {
        this.encounters = encounters;
        this.changes = changes;
        this.deals = deals;
        this.results = results;
        this.tasks = tasks;
        this.frames = frames;
        this.initiatives = initiatives;
        this.commands = commands;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/encounters")
    String all(@PathVariable String id, @RequestParam(required = false) @Nullable String by, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<Encounter> all = encounters.of(initiative);
        ResultsBy chosen = EncounterApi.by(by);
        List<Row> rows = results.of(initiative, chosen);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", commands.permits(ConveneEncounter.class, initiatives.get(initiative)));
        model.addAttribute("by", chosen);
        model.addAttribute("kinds", ResultsBy.values());
        model.addAttribute("results", rows);
        model.addAttribute("currencies", currencies(rows));
        list(all).records("event", initiative, Encounter::id).addTo(model);
        return "firms/encounters";
    }

    /** The values of {@link Encounters#standing}, in the order in which an event passes through them. */
    enum EventStanding {
        CALLED,
        UNDER_WAY,
        OVER,
        TOOK_PLACE,
        CALLED_OFF
    }

    /** Upcoming events come first. */
    private RecordList<Encounter> list(List<Encounter> all) {
        RecordList<Encounter> list = lists.of(
                "events",
                all.stream()
                        .sorted(Comparator.comparing(it -> !encounters.awaited(it)))
                        .toList());
        Column<Encounter> name = list.text("name", Encounter::name).searched().link(it -> "/encounters/" + it.id());
        list.label("kind", EncounterKind.class, Encounter::kind).filter().below(name);
        list.text("place", Encounter::place).searched();
        list.date("start", Encounter::firstDay).filter();
        list.date("end", Encounter::lastDay).exportOnly();
        list.status("status", EventStanding.class, it -> EventStanding.valueOf(encounters.standing(it)))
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
        Encounter it = encounters.get(EncounterApi.of(id));
        List<Guest> guests = encounters.guests(it.id());
        model.addAttribute("it", it);
        model.addAttribute("initiative", frames.of(it.initiative()));
        model.addAttribute("guests", guests);
        model.addAttribute(
                "coming",
                guests.stream()
                        .filter(guest -> guest.answer() == GuestAnswer.YES)
                        .count());
        model.addAttribute("came", guests.stream().filter(Guest::wasThere).count());
        model.addAttribute("begun", encounters.begun(it).isGranted());
        model.addAttribute("meetings", encounters.meetings(it.id()));
        model.addAttribute("contacts", deals.contacts(it.id()));
        model.addAttribute("deals", deals.of(it.id()));
        model.addAttribute("sold", Deals.totals(deals.of(it.id())));
        model.addAttribute("records", commands.permits(ConveneEncounter.class, initiatives.get(it.initiative())));
        model.addAttribute("plans", commands.permits(PlanMeetings.class, it));
        model.addAttribute("changes", commands.permits(ChangeEncounter.class, it));
        model.addAttribute("callsOff", commands.permits(CallOffEncounter.class, it));
        model.addAttribute("invites", commands.permits(InviteFirms.class, it));
        model.addAttribute("notes", commands.permits(NoteGuest.class, it));
        model.addAttribute("corrects", commands.permits(RecordDeal.class, it));
        model.addAttribute("changed", changes.of(it.id()));
        model.addAttribute("tasks", tasks.about(it.id().toString()));
        return "firms/encounter";
    }
}
