package org.hito.firms.deal.web;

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
import org.hito.firms.encounter.CallOffEncounter;
import org.hito.firms.encounter.ChangeEncounter;
import org.hito.firms.encounter.ConveneEncounter;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterChanges;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.Guest;
import org.hito.firms.encounter.GuestAnswer;
import org.hito.firms.encounter.InviteFirms;
import org.hito.firms.encounter.NoteGuest;
import org.hito.firms.encounter.PlanMeetings;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.web.ListExport;
import org.hito.workflow.task.MyTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Encounters of an initiative, one of them, and what all of them brought. */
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

    EncounterPages(
            Encounters encounters,
            EncounterChanges changes,
            Deals deals,
            EncounterResults results,
            MyTasks tasks,
            InitiativeFrames frames,
            Initiatives initiatives,
            Commands commands) {
        this.encounters = encounters;
        this.changes = changes;
        this.deals = deals;
        this.results = results;
        this.tasks = tasks;
        this.frames = frames;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @GetMapping("/initiatives/{id}/encounters")
    String all(@PathVariable String id, @RequestParam(required = false) @Nullable String by, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<Encounter> all = encounters.of(initiative);
        ResultsBy chosen = EncounterApi.by(by);
        List<Row> rows = results.of(initiative, chosen);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("ahead", all.stream().filter(encounters::awaited).toList());
        model.addAttribute(
                "over", all.stream().filter(it -> !encounters.awaited(it)).toList());
        model.addAttribute("records", commands.permits(ConveneEncounter.class, initiatives.get(initiative)));
        model.addAttribute("by", chosen);
        model.addAttribute("kinds", ResultsBy.values());
        model.addAttribute("results", rows);
        model.addAttribute("currencies", currencies(rows));
        ListExport.offer(model, "events", all)
                .column("name", it -> it.name())
                .column("kind", it -> it.kind())
                .column("place", it -> it.place())
                .column("start", it -> it.firstDay())
                .column("end", it -> it.lastDay())
                .column("status", it -> ListExport.text("status." + encounters.standing(it)));
        return "business/encounters";
    }

    /** Each has a picture of its own, since nothing is converted; the rows that have none of it are left out. */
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
        return "business/encounter";
    }
}
