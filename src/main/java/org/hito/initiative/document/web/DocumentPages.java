package org.hito.initiative.document.web;

import java.util.List;
import org.hito.annulment.Annulments;
import org.hito.document.DocumentView;
import org.hito.document.FileText;
import org.hito.document.FileTexts;
import org.hito.identity.People;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.document.DocumentWithdrawal;
import org.hito.initiative.document.ReadDocument;
import org.hito.platform.past.Timeless;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page of one file, from which it is downloaded or withdrawn. */
@Controller
class DocumentPages {

    private final ReadDocument read;
    private final DocumentWithdrawal withdrawal;
    private final Annulments annulments;
    private final TeamAccess team;
    private final People people;
    private final FileTexts texts;

    DocumentPages(
            ReadDocument read,
            DocumentWithdrawal withdrawal,
            Annulments annulments,
            TeamAccess team,
            People people,
            FileTexts texts) {
        this.read = read;
        this.withdrawal = withdrawal;
        this.annulments = annulments;
        this.team = team;
        this.people = people;
        this.texts = texts;
    }

    @Timeless
    @GetMapping("/documents/{id}/details")
    String details(@PathVariable String id, @RequestParam(defaultValue = "1") int page, Model model) {
        DocumentView file = read.listed(id);
        boolean opens = !file.withdrawn() || read.mayRead(file);
        model.addAttribute("file", file);
        model.addAttribute("opens", opens);
        model.addAttribute("name", opens ? read.uploadedName(file) : file.name());
        model.addAttribute("uploader", people.all(List.of(file.uploadedBy())).get(file.uploadedBy()));
        model.addAttribute("frozen", file.withdrawn() && read.isFrozen(file));
        model.addAttribute("mayWithdraw", withdrawal.permission(file).isGranted());
        if (file.withdrawn() && team.readsConfidential(file.initiative())) {
            annulments
                    .find(DocumentWithdrawal.TYPE, file.id())
                    .ifPresent(it -> model.addAttribute("grounds", it.grounds()));
        }
        if (!file.withdrawn()) {
            FileText text = texts.of(file.id());
            model.addAttribute("text", text);
            model.addAttribute(
                    "page", Math.clamp(page, 1, Math.max(1, text.pages().size())));
            model.addAttribute("pageKey", FileText.pageKey(file));
        }
        return "document/details";
    }
}
