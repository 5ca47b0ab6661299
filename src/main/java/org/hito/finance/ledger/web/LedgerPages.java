package org.hito.finance.ledger.web;

import java.util.UUID;
import java.util.stream.Stream;
import org.hito.annulment.Annulments;
import org.hito.document.Documents;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.LedgerFilter;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The ledger of one initiative and across initiatives, and the page of one entry. */
@Controller
class LedgerPages {

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final Annulments annulments;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final Documents documents;
    private final People people;

    LedgerPages(
            LedgerEntries entries,
            EntryTitles titles,
            Annulments annulments,
            InitiativeAccess access,
            InitiativeFrames frames,
            TeamAccess team,
            Documents documents,
            People people) {
        this.entries = entries;
        this.titles = titles;
        this.annulments = annulments;
        this.access = access;
        this.frames = frames;
        this.team = team;
        this.documents = documents;
        this.people = people;
    }

    @GetMapping("/initiatives/{id}/movements")
    String ofInitiative(
            @PathVariable String id,
            LedgerFilter filter,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Initiative initiative = access.atWork(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayRecord", team.memberPermission(initiative).isGranted());
        return list(initiative.id(), filter, after, model);
    }

    @GetMapping("/movements")
    String all(LedgerFilter filter, @RequestParam(required = false) @Nullable String after, Model model) {
        return list(null, filter, after, model);
    }

    private String list(@Nullable UUID initiative, LedgerFilter filter, @Nullable String after, Model model) {
        model.addAttribute("filter", filter);
        model.addAttribute("page", entries.page(initiative, filter, after, PageLimit.DEFAULT));
        model.addAttribute("totals", entries.totals(initiative, filter));
        ListExport.offer(model, "ledger", next -> entries.page(initiative, filter, next, PageLimit.MAX))
                .column("date", LedgerEntry::day)
                .column("initiative", LedgerEntry::initiativeName)
                .column("project", LedgerEntry::projectName)
                .column("organisation", LedgerEntry::contributor)
                .column("purpose", LedgerEntry::contributionPurpose)
                .column("description", LedgerEntry::concept)
                .column("payee", LedgerEntry::payee)
                .column("received", it -> it.receipt() ? it.amount() : null)
                .column("spent", it -> it.receipt() ? null : it.amount())
                .column("currency", LedgerEntry::currency)
                .column("in-kind", it -> !it.cash())
                .column("contractNumber", LedgerEntry::contractNumber)
                .column("invoiceNumber", LedgerEntry::invoiceNumber)
                .column("budgetLine", LedgerEntry::budgetLine)
                .column("annulled", LedgerEntry::annulled);
        return "finance/ledger";
    }

    @GetMapping("/movements/{id}")
    String entry(@PathVariable String id, Model model) {
        LedgerEntry entry = entries.readable(Ids.of(id, LedgerEntries.NOT_FOUND));
        model.addAttribute("entry", entry);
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
        model.addAttribute(
                "mayCorrect",
                !entry.annulled() && team.memberPermission(entry.initiative()).isGranted());
        return "finance/entry";
    }
}
