package org.hito.finance.ledger.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.LedgerFilter;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists receipts and expenses, for the team and auditors. */
@RestController
@RequestMapping("/api")
class LedgerApi {

    private final LedgerEntries entries;
    private final InitiativeAccess access;
    private final Annulments annulments;

    LedgerApi(LedgerEntries entries, InitiativeAccess access, Annulments annulments) {
        this.entries = entries;
        this.access = access;
        this.annulments = annulments;
    }

    @GetMapping("/initiatives/{id}/movements")
    @Operation(summary = "List the receipts and expenses of an initiative and its projects, newest first")
    PageOf<LedgerEntryJson> ofInitiative(
            @PathVariable String id,
            @ParameterObject LedgerFilter filter,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID initiative = access.requireWorkAccess(Ids.ofInitiative(id)).id();
        return entries.page(initiative, filter, after, PageLimit.of(limit)).map(LedgerEntryJson::of);
    }

    @GetMapping("/movements")
    @Operation(summary = "List receipts and expenses across initiatives, newest first")
    PageOf<LedgerEntryJson> all(
            @ParameterObject LedgerFilter filter,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return entries.page(null, filter, after, PageLimit.of(limit)).map(LedgerEntryJson::of);
    }

    @GetMapping("/movements/{id}")
    @Operation(summary = "Read a receipt or an expense, with its correction or annulment")
    LedgerEntryJson movement(@PathVariable String id) {
        LedgerEntry entry = entries.readable(Ids.of(id, LedgerEntries.NOT_FOUND));
        return LedgerEntryJson.of(
                entry,
                annulments.find(LedgerEntry.TYPE, entry.id()).orElse(null),
                annulments.replacedBy(entry.id()).map(Annulment::id).orElse(null));
    }
}
