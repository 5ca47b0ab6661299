package org.hito.finance.ledger.web;

import java.util.stream.Stream;
import org.hito.annulment.Annulments;
import org.hito.document.Documents;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page of one receipt or expense. */
@Controller
class LedgerEntryPage {

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final Annulments annulments;
    private final Documents documents;
    private final People people;
    private final EntryOrigins origins;

    LedgerEntryPage(
            LedgerEntries entries,
            EntryTitles titles,
            Annulments annulments,
            Documents documents,
            People people,
            EntryOrigins origins) {
        this.entries = entries;
        this.titles = titles;
        this.annulments = annulments;
        this.documents = documents;
        this.people = people;
        this.origins = origins;
    }

    @GetMapping("/movements/{id}")
    String entry(@PathVariable String id, Model model) {
        LedgerEntry entry = entries.readable(Ids.of(id, LedgerEntries.NOT_FOUND));
        model.addAttribute("entry", entry);
        model.addAttribute("counterpart", entries.counterpart(entry).orElse(null));
        model.addAttribute("voucher", origins.voucher(entry.id()));
        model.addAttribute("title", titles.of(entry));
        model.addAttribute(
                "annulment", annulments.find(LedgerEntry.TYPE, entry.id()).orElse(null));
        model.addAttribute("replaced", annulments.replacedBy(entry.id()).orElse(null));
        model.addAttribute("files", documents.views(entry.initiative(), entry.evidence()));
        model.addAttribute(
                "recorder",
                people.all(Stream.ofNullable(entry.recordedBy()).toList()).values().stream()
                        .map(PersonView::displayName)
                        .findFirst()
                        .orElse(null));
        return "finance/entry";
    }
}
