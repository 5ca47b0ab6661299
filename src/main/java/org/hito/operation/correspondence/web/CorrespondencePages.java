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
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the correspondence of an initiative. */
@Controller
class CorrespondencePages {

    private final Correspondence letters;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Documents documents;
    private final Commands commands;

    CorrespondencePages(
            Correspondence letters,
            InitiativeAccess access,
            InitiativeFrames frames,
            Documents documents,
            Commands commands) {
        this.letters = letters;
        this.access = access;
        this.frames = frames;
        this.documents = documents;
        this.commands = commands;
    }

    @Bean
    static SectionPage lettersSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 75, "letters.title", "/letters")
                .when(SectionPage.Reader::seesWork);
    }

    @GetMapping("/initiatives/{id}/letters")
    String all(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("letters", letters.of(initiative.id(), q, after, PageLimit.DEFAULT));
        model.addAttribute("q", q);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayFile", commands.permits(FileLetter.class, initiative));
        ListExport.offer(model, "letters", next -> letters.of(initiative.id(), q, next, PageLimit.MAX))
                .column("number", FiledLetter::number)
                .column("kind", FiledLetter::direction)
                .column("date", FiledLetter::day)
                .column("letter-party", FiledLetter::party)
                .column("topic", FiledLetter::subject)
                .column("letter-annulled", FiledLetter::annulled);
        return "operation/letters";
    }

    @GetMapping("/letters/{id}")
    String one(@PathVariable String id, Model model) {
        FiledLetter letter = letters.get(id);
        model.addAttribute("it", letter);
        model.addAttribute("files", documents.views(letter.initiative(), letter.files()));
        model.addAttribute("initiative", frames.of(letter.initiative()));
        model.addAttribute("mayCorrect", commands.permits(CorrectLetter.class, letter));
        return "operation/letter";
    }
}
