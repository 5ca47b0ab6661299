package org.hito.finance.ledger.web;

import java.util.UUID;
import org.hito.finance.ledger.AccountComparisons;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.LedgerFilter;
import org.hito.finance.ledger.Movement;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The ledger of one initiative and across initiatives. */
@Controller
class LedgerPages {

    private final LedgerEntries entries;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final People people;
    private final Lists lists;
    private final AccountComparisons comparisons;
    private final EntryOrigins origins;

    LedgerPages(
            LedgerEntries entries,
            InitiativeAccess access,
            InitiativeFrames frames,
            TeamAccess team,
            People people,
            Lists lists,
            AccountComparisons comparisons,
            EntryOrigins origins) {
        this.entries = entries;
        this.access = access;
        this.frames = frames;
        this.team = team;
        this.people = people;
        this.lists = lists;
        this.comparisons = comparisons;
        this.origins = origins;
    }

    @GetMapping("/initiatives/{id}/movements")
    String ofInitiative(@PathVariable String id, LedgerFilter filter, Model model) {
        Initiative initiative = access.requireWorkAccess(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        boolean mayRecord = team.memberPermission(initiative).isGranted();
        model.addAttribute("mayRecord", mayRecord);
        model.addAttribute("compared", comparisons.ofLedger(initiative.id()).orElse(null));
        return show(initiative.id(), filter, mayRecord, model);
    }

    @GetMapping("/movements")
    String all(LedgerFilter filter, Model model) {
        return show(null, filter, false, model);
    }

    private String show(@Nullable UUID initiative, LedgerFilter filter, boolean mayRecord, Model model) {
        ProvenanceColumns provenance = new ProvenanceColumns(people, origins);
        RecordList<LedgerEntry> list =
                lists.of("ledger", entries.source(initiative, filter).with(provenance::register));
        columns(list, initiative == null);
        provenance.addTo(list);
        if (initiative != null) {
            list.actionPage("ledger.assign", "/initiatives/" + initiative + "/movements/assign");
        }
        list.filter(PageFilter.search("q", "ledger.search"))
                .filter(PageFilter.number("year", "funding.year"))
                .filter(PageFilter.date("from", "portfolio.filter.from"))
                .filter(PageFilter.date("to", "portfolio.filter.to"))
                .filter(PageFilter.select("kind", "ledger.kind", Movement.Kind.values(), "ledger.kind"))
                .filter(PageFilter.select("funds", "ledger.funds", LedgerFilter.Funds.values(), "ledger.funds"))
                .filter(PageFilter.hidden("unassigned"))
                .filter(PageFilter.checkbox("annulled", "ledger.annulled"))
                .filter(
                        initiative == null
                                ? PageFilter.checkbox("trials", "ledger.trials")
                                : PageFilter.hidden("trials"))
                .filter(PageFilter.hidden("project"))
                .filter(PageFilter.hidden("contribution"))
                .records("movement", initiative, LedgerEntry::id)
                .writable(mayRecord && !filter.listsAnnulled())
                .empty("coins", "ledger.empty.title", "ledger.empty.text")
                .addTo(model);
        // Operating funds and project funds are summed apart.
        model.addAttribute("unassigned", Boolean.TRUE.equals(filter.unassigned()));
        model.addAttribute("totals", entries.totals(initiative, filter));
        return "finance/ledger";
    }

    private static void columns(RecordList<LedgerEntry> list, boolean acrossInitiatives) {
        list.date("date", LedgerEntry::day).sql("day");
        Column<LedgerEntry> initiative =
                list.text("initiative", LedgerEntry::initiativeName).sql("initiative_name");
        if (!acrossInitiatives) {
            initiative.exportOnly();
        }
        Column<LedgerEntry> project =
                list.text("project", LedgerEntry::projectName).sql("project_name");
        project.below(list.text("organisation", LedgerEntry::contributor)
                .heading("ledger.source")
                .sql("contributor")
                .ifAbsent("ledger.shared"));
        list.text("purpose", LedgerEntry::contributionPurpose).exportOnly();
        list.text("description", LedgerEntry::concept)
                .title()
                .heading("funding.concept")
                .sql("concept")
                .link(LedgerEntry::page)
                .drawnBy("finance/ledger :: details");
        list.text("payee", LedgerEntry::payee).exportOnly();
        list.money("received", it -> it.receipt() ? it.amount() : null, LedgerEntry::currency)
                .sql("CASE WHEN kind = 'RECEIVED' THEN amount END");
        list.money("spent", it -> it.receipt() ? null : it.amount(), LedgerEntry::currency)
                .sql("CASE WHEN kind = 'SPENT' THEN amount END");
        list.text("currency", LedgerEntry::currency).exportOnly();
        list.flag("in-kind", it -> !it.cash()).exportOnly();
        list.text("contractNumber", LedgerEntry::contractNumber).exportOnly();
        list.text("invoiceNumber", LedgerEntry::invoiceNumber).exportOnly();
        list.text("budgetLine", LedgerEntry::budgetLine).exportOnly();
        list.flag("annulled", LedgerEntry::annulled).exportOnly();
        list.text("planAction", LedgerEntry::actionName).exportOnly();
    }
}
