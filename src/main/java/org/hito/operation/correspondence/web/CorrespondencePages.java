package org.hito.operation.correspondence.web;

import org.hito.command.Commands;
import org.hito.document.Documents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeSection;
import org.hito.initiative.SectionPage;
import org.hito.operation.correspondence.CorrectLetter;
import org.hito.operation.correspondence.Correspondence;
import org.hito.operation.correspondence.FileLetter;
import org.hito.operation.correspondence.FiledLetter;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.web.ListExport;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Shows the correspondence of an initiative. */
@Controller
class CorrespondencePages {

    private final Correspondence letters;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final Commands commands;
    private final Lists lists;

    CorrespondencePages(
            Correspondence letters,
            InitiativeAccess access,
            InitiativeFrames frames,
            Documents documents,
            Commands commands,
            Lists lists) {
        this.letters = letters;
        this.access = access;
        this.frames = frames;
        this.documents = documents;
        this.commands = commands;
        this.lists = lists;
    }

    @Bean
    static SectionPage lettersSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 75, "letters.title", "/letters")
                .when(SectionPage.Reader::seesWork);
    }

    @GetMapping("/initiatives/{id}/letters")
    String all(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        boolean mayFile = commands.permits(FileLetter.class, initiative);
        model.addAttribute("mayFile", mayFile);
        RecordList<FiledLetter> list = lists.of("letters", letters.source(initiative.id()));
        list.text("number", FiledLetter::number)
                .heading("entry.data.letterNumber")
                .sql("number")
                .searched();
        list.label("kind", FiledLetter.LetterDirection.class, FiledLetter::direction)
                .sql("direction")
                .filter();
        list.date("date", FiledLetter::day).sql("day").filter();
        list.text("letter-party", FiledLetter::party).sql("party").searched();
        list.text("topic", FiledLetter::subject)
                .heading("entry.data.letterSubject")
                .sql("subject")
                .searched()
                .title()
                .link(it -> "/letters/" + it.id())
                .note(it -> it.annulled() ? ListExport.text("entry.data.letterAnnulled") : null);
        list.flag("letter-annulled", FiledLetter::annulled).exportOnly();
        list.records("letter", initiative.id(), FiledLetter::id)
                .writable(mayFile)
                .empty("letters.none")
                .addTo(model);
        return "operation/letters";
    }

    @GetMapping("/letters/{id}")
    String one(@PathVariable String id, Model model) {
        FiledLetter letter = letters.get(id);
        model.addAttribute("it", letter);
        model.addAttribute("files", documents.views(letter.initiative(), letter.files()));
        model.addAttribute("initiative", frames.of(letter.initiative()));
        model.addAttribute("mayRestore", letter.annulled() && commands.permits(CorrectLetter.class, letter));
        return "operation/letter";
    }
}
