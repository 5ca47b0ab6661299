package org.hito.creation.importing.web;

import java.util.List;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.round.RoundList;
import org.hito.creation.importing.Arrival;
import org.hito.creation.importing.ArrivalRegister;
import org.hito.creation.importing.ArrivalSubject;
import org.hito.creation.importing.AskToConfirm;
import org.hito.creation.importing.ContinuePhase;
import org.hito.creation.importing.CorrectArrival;
import org.hito.creation.importing.NotBroughtIn;
import org.hito.creation.importing.PastImports;
import org.hito.creation.importing.RecordMinutes;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamRole;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page that shows the earlier history of an imported initiative. */
@Controller
@RequestMapping("/initiatives/{id}/arrival")
class ArrivalPages {

    private final ArrivalRegister arrivals;
    private final AskToConfirm ask;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final RoundList rounds;
    private final Documents documents;
    private final People people;
    private final Commands commands;
    private final PastImports imports;

    ArrivalPages(
            ArrivalRegister arrivals,
            AskToConfirm ask,
            InitiativeAccess access,
            InitiativeFrames frames,
            RoundList rounds,
            Documents documents,
            People people,
            Commands commands,
            PastImports imports) {
        this.arrivals = arrivals;
        this.ask = ask;
        this.access = access;
        this.frames = frames;
        this.rounds = rounds;
        this.documents = documents;
        this.people = people;
        this.commands = commands;
        this.imports = imports;
    }

    @GetMapping
    String arrival(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        Arrival arrival = arrivals.of(initiative.id()).orElseThrow(NotBroughtIn::new);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("arrival", arrival);
        model.addAttribute(
                "by",
                people.find(arrival.broughtBy()).map(PersonView::displayName).orElse(""));
        model.addAttribute("launched", initiative.launchedOn());
        model.addAttribute(
                "files",
                documents.views(
                        initiative.id(),
                        arrival.passed().stream()
                                .flatMap(it -> it.files().stream())
                                .toList()));
        model.addAttribute(
                "round",
                // advisers may not read rounds
                Stream.ofNullable(access.sight(initiative) == Sight.ADVISER ? null : arrival.item())
                        .flatMap(it -> rounds.last(it).stream())
                        .findFirst()
                        .orElse(null));
        ArrivalSubject subject = new ArrivalSubject(initiative, arrival);
        model.addAttribute(
                "directs", access.permission(initiative, TeamRole.DIRECTOR).isGranted());
        model.addAttribute("addsMinutes", commands.permits(RecordMinutes.class, subject));
        model.addAttribute("corrects", commands.permits(CorrectArrival.class, subject));
        model.addAttribute(
                "late", arrival.confirmation() == Arrival.Confirmation.OPEN && ask.council(initiative) != null);
        model.addAttribute("attachesStudy", commands.permits(ContinuePhase.class, subject));
        model.addAttribute(
                "pastImports",
                access.sight(initiative) == Sight.ADVISER
                        ? List.of()
                        : imports.of(initiative.id()).stream()
                                .filter(it -> !it.summary().isEmpty())
                                .toList());
        model.addAttribute(
                "imports",
                access.permission(initiative, TeamRole.DIRECTOR)
                        .and(initiative.status().work())
                        .isGranted());
        model.addAttribute("asks", commands.permits(AskToConfirm.class, subject));
        return "creation/arrival";
    }
}
