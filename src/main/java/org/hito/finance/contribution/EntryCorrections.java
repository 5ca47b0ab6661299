package org.hito.finance.contribution;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;

/**
 * Offers the entries of an initiative's ledger for correction and annulment: it decides who may change one, takes the locks
 * and notifies the director. Both are possible even while a project's money is frozen or after the project has ended.
 */
@Component
class EntryCorrections implements Correctable<LedgerEntry> {

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final EntryForm form;
    private final FundedProjectLookup projects;
    private final ClosedYearGuard closedYearGuard;
    private final TeamAccess team;
    private final DirectorMoneyNotifier director;
    private final RefundCorrections refunds;
    private final InitiativeLocks locks;
    private final OrdinaryEntryCorrections ordinaryEntries;
    private final EntryAnnulments annulments;

    EntryCorrections(
            LedgerEntries entries,
            EntryTitles titles,
            EntryForm form,
            FundedProjectLookup projects,
            ClosedYearGuard closedYearGuard,
            TeamAccess team,
            DirectorMoneyNotifier director,
            RefundCorrections refunds,
            InitiativeLocks locks,
            OrdinaryEntryCorrections ordinaryEntries,
            EntryAnnulments annulments) {
        this.entries = entries;
        this.titles = titles;
        this.form = form;
        this.projects = projects;
        this.closedYearGuard = closedYearGuard;
        this.team = team;
        this.director = director;
        this.refunds = refunds;
        this.locks = locks;
        this.ordinaryEntries = ordinaryEntries;
        this.annulments = annulments;
    }

    @Override
    public String type() {
        return LedgerEntry.TYPE;
    }

    @Override
    public LedgerEntry find(UUID id) {
        return entries.readable(id);
    }

    @Override
    public LedgerEntry lock(UUID id) {
        LedgerEntry entry = find(id);
        locks.lock(entry.initiative());
        refunds.of(entry).ifPresent(refunds::lock);
        projects.lock(entry.project());
        return find(id);
    }

    @Override
    public UUID initiative(LedgerEntry entry) {
        return entry.initiative();
    }

    @Override
    public String title(LedgerEntry entry) {
        return titles.of(entry);
    }

    @Override
    public String pagePattern() {
        return "/movements/{id}";
    }

    @Override
    public String page(LedgerEntry entry) {
        return entry.page();
    }

    @Override
    public Permission permission(LedgerEntry entry) {
        Permission member = team.memberPermission(entry.initiative());
        // A secretary records no refunds, and so changes none.
        boolean refund = member.isGranted() && refunds.of(entry).isPresent();
        return (refund ? team.permission(entry.initiative()) : member)
                .and(closedYearGuard.permission(entry.initiative(), entry.day()));
    }

    @Override
    public void requireAnnullable(LedgerEntry entry) {
        annulments.requireAnnullable(entry);
    }

    @Override
    public TaskForms.PreparedForm form(LedgerEntry entry) {
        return refunds.of(entry).map(it -> form.ofRefund(it, entry.id())).orElseGet(() -> form.of(entry));
    }

    @Override
    public Map<String, String> aliases(LedgerEntry entry) {
        return Map.of("day", EntryForm.dayKey(entry), "spentOn", EntryForm.dayKey(entry));
    }

    @Override
    public void annul(LedgerEntry entry, String grounds) {
        annulments.annul(entry, grounds);
        director.changed(entry.initiative(), false, title(entry), entry.page());
    }

    @Override
    public UUID correct(LedgerEntry entry, FormInput input, String grounds) {
        UUID next = refunds.of(entry)
                .map(it -> refunds.correct(it, input, grounds))
                .map(it -> entry.refund() ? it.refund() : Objects.requireNonNull(it.receipt()))
                .orElseGet(() -> ordinaryEntries.correct(entry, input, grounds));
        director.changed(entry.initiative(), true, title(entry), entry.page());
        return next;
    }
}
