package org.hito.creation.importing.web;

import java.util.List;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.round.RoundList;
import org.hito.creation.importing.ContinuePhase;
import org.hito.creation.importing.CorrectInitiativeImport;
import org.hito.creation.importing.ImportedWorkbooks;
import org.hito.creation.importing.InitiativeImport;
import org.hito.creation.importing.InitiativeImportContext;
import org.hito.creation.importing.InitiativeImportTable;
import org.hito.creation.importing.InitiativeNotImported;
import org.hito.creation.importing.RecordMinutes;
import org.hito.creation.importing.RequestImportConfirmation;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.TeamRole;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page that shows the earlier history of an imported initiative. */
@Controller
@RequestMapping("/initiatives/{id}/arrival")
class InitiativeImportPages {

    private final InitiativeImportTable importTable;
    private final RequestImportConfirmation requestImportConfirmation;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final RoundList rounds;
    private final Documents documents;
    private final People people;
    private final Commands commands;
    private final ImportedWorkbooks workbooks;

    InitiativeImportPages(
            InitiativeImportTable importTable,
            RequestImportConfirmation requestImportConfirmation,
            InitiativeAccess access,
            InitiativeFrames frames,
            RoundList rounds,
            Documents documents,
            People people,
            Commands commands,
            ImportedWorkbooks workbooks) {
        this.importTable = importTable;
        this.requestImportConfirmation = requestImportConfirmation;
        this.access = access;
        this.frames = frames;
        this.rounds = rounds;
        this.documents = documents;
        this.people = people;
        this.commands = commands;
        this.workbooks = workbooks;
    }

    @GetMapping
    String arrival(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        InitiativeImport initiativeImport = importTable.of(initiative.id()).orElseThrow(InitiativeNotImported::new);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("arrival", initiativeImport);
        model.addAttribute(
                "by",
                people.find(initiativeImport.broughtBy())
                        .map(PersonView::displayName)
                        .orElse(""));
        model.addAttribute("launched", initiative.launchedOn());
        model.addAttribute(
                "files",
                documents.views(
                        initiative.id(),
                        initiativeImport.passed().stream()
                                .flatMap(it -> it.files().stream())
                                .toList()));
        model.addAttribute(
                "round",
                // advisers may not read rounds
                Stream.ofNullable(access.sight(initiative) == Sight.ADVISER ? null : initiativeImport.item())
                        .flatMap(it -> rounds.last(it).stream())
                        .findFirst()
                        .orElse(null));
        InitiativeImportContext subject = new InitiativeImportContext(initiative, initiativeImport);
        model.addAttribute(
                "directs", access.permission(initiative, TeamRole.DIRECTOR).isGranted());
        model.addAttribute("addsMinutes", commands.permits(RecordMinutes.class, subject));
        model.addAttribute("corrects", commands.permits(CorrectInitiativeImport.class, subject));
        model.addAttribute(
                "late",
                initiativeImport.confirmation() == InitiativeImport.Confirmation.OPEN
                        && requestImportConfirmation.council(initiative) != null);
        model.addAttribute("attachesStudy", commands.permits(ContinuePhase.class, subject));
        model.addAttribute(
                "pastImports",
                access.sight(initiative) == Sight.ADVISER
                        ? List.of()
                        : workbooks.of(initiative.id()).stream()
                                .filter(it -> !it.summary().isEmpty())
                                .toList());
        model.addAttribute(
                "imports",
                access.permission(initiative, TeamRole.DIRECTOR)
                        .and(initiative.status().workPermission())
                        .isGranted());
        model.addAttribute("asks", commands.permits(RequestImportConfirmation.class, subject));
        return "creation/arrival";
    }
}
